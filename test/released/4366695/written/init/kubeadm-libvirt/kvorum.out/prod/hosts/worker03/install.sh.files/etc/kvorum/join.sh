own text 951f4384f7da
