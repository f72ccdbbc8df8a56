own text c1fa90a4a4ba
