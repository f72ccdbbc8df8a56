own text 9ed73c5c96de
