own text e36b73c85c81
