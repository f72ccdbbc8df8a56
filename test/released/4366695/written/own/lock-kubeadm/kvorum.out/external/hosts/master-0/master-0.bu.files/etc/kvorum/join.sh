own text 319a0ffadb2b
