own text b1a3bffcd08e
