own text 4ef1849a92a7
