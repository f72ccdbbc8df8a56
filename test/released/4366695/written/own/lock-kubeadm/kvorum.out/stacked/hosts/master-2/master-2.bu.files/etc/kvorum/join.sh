own text d0c88f9b205d
