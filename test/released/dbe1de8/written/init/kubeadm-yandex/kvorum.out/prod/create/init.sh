own text 3050bf9e91c7
