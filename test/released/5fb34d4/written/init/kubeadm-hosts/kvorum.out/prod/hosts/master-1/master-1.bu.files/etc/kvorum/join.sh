own text 18933ea3b8c1
