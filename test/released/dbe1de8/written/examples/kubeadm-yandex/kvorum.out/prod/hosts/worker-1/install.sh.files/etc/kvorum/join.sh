own text 132fdfa53945
