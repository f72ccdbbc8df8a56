own text da78d265d210
