own text 87db512d0454
