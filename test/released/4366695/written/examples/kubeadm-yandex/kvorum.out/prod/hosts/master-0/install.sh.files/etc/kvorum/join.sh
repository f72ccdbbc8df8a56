own text 316ddd89a73f
