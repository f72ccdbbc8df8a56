own text 62da34954943
