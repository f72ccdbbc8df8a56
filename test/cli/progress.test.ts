import { Progress } from '../../lib/tools/system/progress';

function shown(isTTY: boolean, task: (progress: Progress) => void): string[] {
  const written: string[] = [];
  const progress = new Progress({ isTTY, columns: 11, write: (text) => written.push(text) });
  expect(() => progress.during(() => task(progress))).toThrow('failed');
  return written;
}

function failingTask(progress: Progress): void {
  progress.show('Reading kind 1 of 2');
  throw new Error('failed');
}

it('shows one line that fits a terminal, and erases it before an error is printed', () => {
  expect(shown(true, failingTask)).toEqual(['\r\u001b[KReading ki', '\r\u001b[K']);
});

it('writes nothing to a log', () => {
  expect(shown(false, failingTask)).toEqual([]);
});
