own text 9bf1d2200dad
