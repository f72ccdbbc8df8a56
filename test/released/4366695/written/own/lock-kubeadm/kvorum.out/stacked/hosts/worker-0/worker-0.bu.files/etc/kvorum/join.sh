own text 86c2f765826a
