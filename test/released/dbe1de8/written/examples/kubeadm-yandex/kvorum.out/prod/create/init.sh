own text 74cdf597bd41
