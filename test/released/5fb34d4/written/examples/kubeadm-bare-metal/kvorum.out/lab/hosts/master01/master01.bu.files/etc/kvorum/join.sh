own text b6b4af2458f3
