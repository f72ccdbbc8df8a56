own text 02fe4ee271b3
