own text e72ea1394271
