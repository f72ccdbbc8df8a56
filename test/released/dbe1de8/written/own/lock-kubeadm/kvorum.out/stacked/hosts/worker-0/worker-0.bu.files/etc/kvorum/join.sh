own text 0e541e70f69a
