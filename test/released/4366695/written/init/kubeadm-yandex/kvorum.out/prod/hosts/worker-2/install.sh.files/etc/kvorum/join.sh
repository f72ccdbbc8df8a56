own text b79fe7960897
