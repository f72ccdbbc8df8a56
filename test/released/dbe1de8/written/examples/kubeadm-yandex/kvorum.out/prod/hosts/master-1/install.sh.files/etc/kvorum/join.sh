own text b285a2d0950d
