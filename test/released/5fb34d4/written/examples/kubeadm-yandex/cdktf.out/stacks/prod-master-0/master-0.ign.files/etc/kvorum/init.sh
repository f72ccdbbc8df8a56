own text 421c081b46dc
