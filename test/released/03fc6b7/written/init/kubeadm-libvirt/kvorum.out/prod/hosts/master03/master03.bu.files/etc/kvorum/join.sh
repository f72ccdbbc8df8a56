own text 2f96d5af0e56
