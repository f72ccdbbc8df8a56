own text a41d33d8204e
