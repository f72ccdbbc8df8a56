own text e3301246fcb2
