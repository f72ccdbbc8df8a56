own text 6345cf799a64
