own text 1ba1392a998a
