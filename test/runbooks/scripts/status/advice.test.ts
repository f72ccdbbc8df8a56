import source from '../../../../lib/runbooks/status/output/advice.sh';
import { must } from '../../../judges/run';

test.each([
  ['npx kvorum run', 'npx kvorum status'],
  ['npx kvorum run --cluster prod', 'npx kvorum run --cluster prod status'],
  ['', './status.sh'],
])('with the launcher "%s", the advice is %s', async (launcher, advice) => {
  const script = `${source}\nexpand_runbooks "$status_command" "$1"\necho "\${expanded//$COMMAND_TAG/}"`;
  expect((await must('bash', ['-c', script, 'bash', launcher])).trim()).toBe(advice);
});
