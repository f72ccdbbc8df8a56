own text 6f04293a1fba
