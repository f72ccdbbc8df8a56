own text 04c0fafd6787
