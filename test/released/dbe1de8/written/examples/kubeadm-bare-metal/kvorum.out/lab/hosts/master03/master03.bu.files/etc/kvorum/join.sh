own text 8b4fe78028e0
