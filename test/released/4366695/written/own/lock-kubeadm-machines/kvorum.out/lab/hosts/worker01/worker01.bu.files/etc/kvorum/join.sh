own text 1fb4b78de493
