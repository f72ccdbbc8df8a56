own text d9bb8100877d
