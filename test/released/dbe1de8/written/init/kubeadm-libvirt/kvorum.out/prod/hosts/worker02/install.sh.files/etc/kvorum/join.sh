own text bcd9e22915e3
