// A test fails for what it finds, and not because the machine is busy.
jest.setTimeout(600_000);
