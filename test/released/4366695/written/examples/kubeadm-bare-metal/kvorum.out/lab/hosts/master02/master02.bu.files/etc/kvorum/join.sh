own text 5b5f29c7fdb3
