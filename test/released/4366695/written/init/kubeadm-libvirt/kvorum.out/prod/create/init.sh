own text 836a281b4000
