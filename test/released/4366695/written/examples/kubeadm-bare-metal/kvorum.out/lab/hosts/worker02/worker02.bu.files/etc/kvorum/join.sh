own text 85ea258d2d7d
