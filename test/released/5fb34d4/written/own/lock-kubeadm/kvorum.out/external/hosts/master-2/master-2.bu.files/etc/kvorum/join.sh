own text 70f100f3c8e3
