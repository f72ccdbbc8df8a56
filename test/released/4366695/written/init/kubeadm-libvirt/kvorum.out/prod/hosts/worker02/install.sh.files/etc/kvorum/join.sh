own text 8b77a5321764
