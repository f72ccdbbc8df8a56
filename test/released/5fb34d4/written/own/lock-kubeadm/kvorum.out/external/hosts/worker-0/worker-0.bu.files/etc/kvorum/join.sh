own text 44ac5c0cf311
