own text 6637f63317f3
