own text 51749d53e0ea
