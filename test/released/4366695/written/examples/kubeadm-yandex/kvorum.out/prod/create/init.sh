own text d9a43aa2210b
