own text b3ab6218c9dd
