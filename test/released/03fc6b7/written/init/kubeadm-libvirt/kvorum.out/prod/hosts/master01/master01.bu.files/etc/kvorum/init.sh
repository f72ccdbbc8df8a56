own text af91078d3f6f
