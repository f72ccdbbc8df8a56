own text 3102257e25fe
