own text 6703b76c5442
