own text 87fc5362fc93
