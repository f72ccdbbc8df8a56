own text 76bb962df0af
