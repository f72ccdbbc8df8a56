own text e0f1facbb4dd
