own text b7fb374f904e
