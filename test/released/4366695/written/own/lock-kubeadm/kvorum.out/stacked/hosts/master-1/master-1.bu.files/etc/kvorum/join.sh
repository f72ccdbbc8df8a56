own text 11005b935afc
