own text be190c794c8c
