own text f483708e2ecb
