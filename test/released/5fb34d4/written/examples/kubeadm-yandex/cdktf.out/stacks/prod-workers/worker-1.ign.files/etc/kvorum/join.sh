own text ce701250ed29
