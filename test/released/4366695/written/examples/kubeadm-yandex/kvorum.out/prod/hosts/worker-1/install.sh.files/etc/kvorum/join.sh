own text 1184d96c765c
