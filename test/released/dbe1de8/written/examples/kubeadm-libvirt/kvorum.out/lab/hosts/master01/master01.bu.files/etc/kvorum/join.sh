own text ead3325fee2f
