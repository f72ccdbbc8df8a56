own text 81ec16750d54
