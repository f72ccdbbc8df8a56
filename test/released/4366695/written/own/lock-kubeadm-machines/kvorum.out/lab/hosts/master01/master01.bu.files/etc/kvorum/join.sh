own text f51fa083aacb
