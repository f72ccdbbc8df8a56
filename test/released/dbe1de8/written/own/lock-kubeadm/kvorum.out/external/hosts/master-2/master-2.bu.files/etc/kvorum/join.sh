own text f6ee5f1f6b2a
