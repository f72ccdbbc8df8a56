own text f1f2f10a2c63
