own text 3c6b2c505e22
