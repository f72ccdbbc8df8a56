own text 356fbc5e881f
