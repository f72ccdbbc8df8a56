own text 9ebad9ab820b
