own text f7b58b0c5fb1
