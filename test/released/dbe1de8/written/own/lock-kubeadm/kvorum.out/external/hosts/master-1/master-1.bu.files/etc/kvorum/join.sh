own text 4bc25f89e9a8
