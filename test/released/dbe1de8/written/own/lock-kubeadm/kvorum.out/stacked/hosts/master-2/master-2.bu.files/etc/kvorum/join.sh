own text c69232058d9b
