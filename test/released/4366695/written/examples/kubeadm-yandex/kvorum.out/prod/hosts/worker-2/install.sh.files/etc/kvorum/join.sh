own text 050bfbc7bb8a
