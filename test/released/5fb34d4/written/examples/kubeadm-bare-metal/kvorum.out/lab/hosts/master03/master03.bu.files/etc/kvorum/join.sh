own text b5316b2af0cb
