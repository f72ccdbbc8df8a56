own text a269573d8bd5
