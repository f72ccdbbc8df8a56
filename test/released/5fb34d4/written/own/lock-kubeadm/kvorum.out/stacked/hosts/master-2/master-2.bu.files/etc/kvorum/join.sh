own text 1d5de8293961
