own text eebff0219e37
