own text 80721d041bfd
