own text f74d0c681758
