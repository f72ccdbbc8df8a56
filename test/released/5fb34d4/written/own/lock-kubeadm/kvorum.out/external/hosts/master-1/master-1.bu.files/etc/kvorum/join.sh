own text 9aabb6748bd2
