own text bb160e9d0ea0
