own text 62403d91faf4
