own text c5b5b82d9dd1
