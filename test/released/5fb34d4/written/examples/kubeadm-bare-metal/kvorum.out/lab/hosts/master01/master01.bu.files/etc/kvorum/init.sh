own text a7656cbf62e4
