own text abd0acd6f84e
