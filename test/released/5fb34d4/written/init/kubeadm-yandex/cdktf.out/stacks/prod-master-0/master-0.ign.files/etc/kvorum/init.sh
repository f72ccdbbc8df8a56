own text a628c0cd7edd
