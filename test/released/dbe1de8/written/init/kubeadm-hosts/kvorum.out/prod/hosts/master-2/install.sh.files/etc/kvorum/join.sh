own text 2b467555aa8c
