import { BashFile } from '../../../../lib/runbooks/bash-file';
import source from '../../../../lib/runbooks/status/questions/backup.sh';
import { run } from '../../../judges/run';

const seconds = (time: string): number => Date.parse(`2026-${time}:00Z`) / 1000;

// The last success was on Friday, 6 March, at 12:00 UTC.
test.each([
  ['0 */6 * * *', 'UTC', '03-07T00:00'],
  ['08,09 13 * * ?', 'UTC', '03-06T13:09'],
  ['10/20 * * * *', 'UTC', '03-06T12:30'],
  ['0 9 * * MON-fri', 'UTC', '03-10T09:00'],
  ['0 0 10 * sun', 'UTC', '03-10T00:00'],
  ['0 0 */2 apr *', 'UTC', '04-03T00:00'],
  ['0 3 * * *', 'Asia/Kolkata', '03-07T21:30'],
  ['@weekly', 'UTC', '03-15T00:00'],
  ['@every 1h30m', 'UTC', '03-06T15:00'],
])('the second missed run of %s in %s is at %s', async (schedule, zone, second) => {
  const script = `set -u\n${new BashFile(source).lines('schedule')}
for until in $(($4 - 1)) $4; do is_due_twice "$1" "$2" "$3" $until && echo yes || echo no; done`;
  const args = [schedule, zone, seconds('03-06T12:00'), seconds(second)].map(String);
  expect(await run('bash', ['-c', script, 'bash', ...args])).toEqual({ code: 0, stdout: 'no\nyes\n', stderr: '' });
});
