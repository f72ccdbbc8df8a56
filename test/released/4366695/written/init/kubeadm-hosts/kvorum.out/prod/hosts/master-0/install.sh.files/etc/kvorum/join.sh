own text a4d37ffa3504
