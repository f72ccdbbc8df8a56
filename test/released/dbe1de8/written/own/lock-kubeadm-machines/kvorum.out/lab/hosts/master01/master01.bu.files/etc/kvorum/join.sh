own text 02279c3c985d
