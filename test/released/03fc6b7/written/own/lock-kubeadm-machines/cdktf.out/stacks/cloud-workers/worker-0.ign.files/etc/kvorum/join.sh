own text d08bf7d2c635
