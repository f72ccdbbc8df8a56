own text a8918a0ec895
