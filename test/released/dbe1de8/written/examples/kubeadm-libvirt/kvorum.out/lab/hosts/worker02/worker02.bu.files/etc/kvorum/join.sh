own text 1e444eb16af9
