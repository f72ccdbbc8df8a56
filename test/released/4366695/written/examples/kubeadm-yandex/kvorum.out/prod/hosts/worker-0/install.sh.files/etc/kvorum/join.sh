own text 611f132fbad5
