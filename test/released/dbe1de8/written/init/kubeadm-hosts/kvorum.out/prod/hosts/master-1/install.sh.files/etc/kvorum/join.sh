own text b248dbb962fb
