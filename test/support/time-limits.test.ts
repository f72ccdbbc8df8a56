import { Watchdog } from './time-limits';

let kill: jest.Mock;
let watchdog: Watchdog;
beforeEach(() => {
  jest.useFakeTimers();
  kill = jest.fn();
  watchdog = new Watchdog({ silence: 2000, total: 10_000 }, kill);
});
afterEach(() => jest.useRealTimers());

function printEverySecond(seconds: number): void {
  for (let i = 0; i < seconds; i++) {
    jest.advanceTimersByTime(1000);
    watchdog.noteOutput();
  }
}

test('output resets the silence limit', () => {
  printEverySecond(5);
  expect(kill).not.toHaveBeenCalled();
  jest.advanceTimersByTime(2000);
  expect([watchdog.reason, kill.mock.calls.length]).toEqual(['no output for 2 s', 1]);
});

test('a command that keeps printing is killed at the total limit', () => {
  printEverySecond(10);
  jest.runAllTimers();
  expect([watchdog.reason, kill.mock.calls.length]).toEqual(['still running after 10 s', 1]);
});

test('a command that has ended is not killed', () => {
  watchdog.stop();
  jest.runAllTimers();
  expect(kill).not.toHaveBeenCalled();
});
