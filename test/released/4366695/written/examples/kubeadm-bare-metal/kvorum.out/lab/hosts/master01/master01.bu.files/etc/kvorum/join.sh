own text 5dc250c11743
