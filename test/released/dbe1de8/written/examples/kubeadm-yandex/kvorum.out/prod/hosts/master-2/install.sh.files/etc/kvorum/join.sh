own text 39dc8bbd7a90
