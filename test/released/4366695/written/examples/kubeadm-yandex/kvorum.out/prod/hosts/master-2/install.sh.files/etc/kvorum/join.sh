own text 2d1da7aad76c
