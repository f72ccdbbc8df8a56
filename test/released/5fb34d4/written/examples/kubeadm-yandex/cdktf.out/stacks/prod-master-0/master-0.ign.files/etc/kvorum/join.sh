own text 1aa319bd441d
