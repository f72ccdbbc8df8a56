own text c2556207e4db
