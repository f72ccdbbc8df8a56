own text 131a3ca39677
