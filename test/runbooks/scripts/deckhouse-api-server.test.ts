/** An API server of Deckhouse that refuses a flag: objects are corrected with kubectl where another one answers. */
import { Operation } from 'kvorum/operations';

import { planOf } from '../plan-of';
import { deckhouseShape, hosts } from '../shapes';
import { StubHosts } from './stub-hosts';

const AT = '10.0.0.2';
const MANIFEST = 'etc/kubernetes/manifests/kube-apiserver.yaml';
const FLAGS = ['--advertise-address=10.0.0.2', '--audit-policy-file=/a', '--audit-log-path=-', '--log-levl=1', '--v=2'];
const KUBECTL = `
  *readyz*) if [[ "$*" = *"$(cat "$LAB/answers" 2> /dev/null || echo nobody)"* ]] || [ -e "$LAB/restarted" ]; then echo ok; fi ;;`;
const script = planOf(Operation.repairApiServer(), deckhouseShape(3)).script();
let world: StubHosts;

beforeEach(() => {
  world = new StubHosts(hosts(3));
  world.override('kubectl', KUBECTL);
  world.override('systemctl', `'restart kubelet') touch "$LAB/restarted" ;;`);
  world.write(AT, MANIFEST, FLAGS.map((flag) => `    - ${flag}\n`).join(''));
  world.write(AT, 'var/lib/kvorum/format', 'format 1\n');
});
afterEach(() => world.end());

const run = (said: string): ReturnType<StubHosts['run']> => {
  world.write(AT, 'var/log/pods/kube-system_kube-apiserver-master-2_1/kube-apiserver/7.log', `2026 stderr F ${said}\n`);
  const impatient = script
    .replace('flag_refused 120 ', 'flag_refused 1 ')
    .replace('take_out_flag 1800 ', 'take_out_flag 3 ');
  return world.run(impatient.replaceAll('find /var/log/', 'find $DISK/var/log/'), ['--master', 'master-2']);
};
const left = (): readonly string[] => world.read(AT, MANIFEST)!.match(/--\S+/g)!;

test.each([
  ['E1 "command failed" err="loading audit policy file: failed decoding"', [0, 3, 4]],
  ['Error: unknown flag: --log-levl', [0, 1, 2, 4]],
  ['Error: invalid argument "x" for "--v" flag: strconv', [0, 1, 2, 3]],
])('the API server is started without the flags that it rejects: %s', async (said, kept) => {
  const { code, stdout } = await run(said);
  expect([code, stdout]).toEqual([0, expect.stringContaining('Correct the Secret audit-policy')]);
  expect(left()).toEqual(kept.map((i) => FLAGS[i]));
});

test('nothing is changed if the API server fails for another reason', async () => {
  const { code, stderr } = await run('F1 run.go:1] "command failed" err="context deadline exceeded"');
  expect([code, stderr]).toEqual([10, expect.stringContaining('its log shows no flag error. Last line: ')]);
  expect(left()).toEqual(FLAGS);
});

test('the host is left alone while another API server responds', async () => {
  world.keep('answers', '10.0.0.3');
  const { code, stdout } = await run('Error: unknown flag: --log-levl');
  expect([code, stdout]).toEqual([
    20,
    expect.stringContaining('another API server answers, so fix the cause with kubectl'),
  ]);
  expect(left()).toEqual(FLAGS);
});
