own text ca58893eb678
