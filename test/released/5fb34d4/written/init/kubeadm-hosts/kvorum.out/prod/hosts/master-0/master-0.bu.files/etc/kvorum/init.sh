own text 2031cc5d65f4
