own text 0a17e28a8137
