own text c15bc0470467
