own text 76334dacf24b
