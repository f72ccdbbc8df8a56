own text d53e2bca92a6
