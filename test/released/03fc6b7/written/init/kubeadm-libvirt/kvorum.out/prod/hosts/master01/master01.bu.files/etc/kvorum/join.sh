own text 0cca4f533f28
