own text 06bdc8f7db3b
