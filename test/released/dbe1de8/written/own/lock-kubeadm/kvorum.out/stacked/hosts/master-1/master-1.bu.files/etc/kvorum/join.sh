own text 91fc21428368
