own text 59d29cecc267
