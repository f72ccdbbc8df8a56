own text 5d4e6fe22764
