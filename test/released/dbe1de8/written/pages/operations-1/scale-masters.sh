own text 0d62d29762db
