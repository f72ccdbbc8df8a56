own text ec67ddd598e8
