own text f04075ae7808
