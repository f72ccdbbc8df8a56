own text fcba16c8cb05
