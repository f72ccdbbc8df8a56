own text 6733861e8f09
