own text f3a968344036
