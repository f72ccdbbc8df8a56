own text 0ed667dadc10
