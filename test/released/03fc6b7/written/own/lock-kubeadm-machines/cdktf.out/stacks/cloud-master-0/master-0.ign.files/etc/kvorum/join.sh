own text 7f4945b92f38
