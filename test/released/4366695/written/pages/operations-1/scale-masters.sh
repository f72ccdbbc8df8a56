own text 7190ce656dd0
