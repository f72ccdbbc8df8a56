own text 426b3c5bbf69
