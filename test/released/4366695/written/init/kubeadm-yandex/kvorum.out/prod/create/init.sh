own text e74e5a2f3ae2
