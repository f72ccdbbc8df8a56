own text 28bceb33039d
