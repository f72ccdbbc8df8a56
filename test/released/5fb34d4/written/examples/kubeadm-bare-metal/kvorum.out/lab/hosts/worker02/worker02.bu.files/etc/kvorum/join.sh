own text b04848dfe7f8
