own text 98d11c099c23
