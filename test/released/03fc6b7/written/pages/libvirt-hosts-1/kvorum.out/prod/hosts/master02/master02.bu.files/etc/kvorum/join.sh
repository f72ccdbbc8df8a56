own text 5eed1d25554b
