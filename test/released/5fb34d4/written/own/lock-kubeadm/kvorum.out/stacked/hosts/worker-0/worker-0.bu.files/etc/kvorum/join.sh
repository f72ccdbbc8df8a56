own text 1348fde5cb9b
