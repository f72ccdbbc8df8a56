(empty)
