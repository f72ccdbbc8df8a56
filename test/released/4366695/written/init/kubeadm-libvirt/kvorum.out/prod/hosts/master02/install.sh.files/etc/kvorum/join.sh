own text dc4db4eeaa6d
