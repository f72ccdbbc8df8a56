own text 5ca9a26787fb
