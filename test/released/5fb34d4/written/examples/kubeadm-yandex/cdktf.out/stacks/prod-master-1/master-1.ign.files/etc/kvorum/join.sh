own text 821f3cd56904
