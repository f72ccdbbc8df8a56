own text 6698e1387d59
