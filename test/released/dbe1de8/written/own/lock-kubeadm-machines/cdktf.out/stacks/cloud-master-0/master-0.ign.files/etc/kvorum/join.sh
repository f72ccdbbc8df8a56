own text e1aa6f72c4d1
