own text d344b7c7725d
