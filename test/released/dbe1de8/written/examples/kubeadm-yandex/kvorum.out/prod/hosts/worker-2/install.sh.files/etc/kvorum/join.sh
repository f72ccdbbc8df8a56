own text cf5ec5c4ab89
