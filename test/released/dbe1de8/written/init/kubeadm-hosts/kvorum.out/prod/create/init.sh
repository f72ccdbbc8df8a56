own text 149fd15c2690
