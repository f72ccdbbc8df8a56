own text 4e777f4c38ba
