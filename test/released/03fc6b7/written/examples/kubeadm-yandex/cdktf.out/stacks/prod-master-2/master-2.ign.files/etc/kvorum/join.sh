own text 11708e3c9a95
