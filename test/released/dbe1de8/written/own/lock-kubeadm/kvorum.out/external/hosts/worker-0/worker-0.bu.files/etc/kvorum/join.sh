own text b60d6c0ef449
