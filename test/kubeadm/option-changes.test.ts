/** What the plan says of changed options is what happens to a running cluster. */
import { cpSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';
import type { ExistingWorker } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { ClusterSecrets } from 'kvorum/kubeadm';
import type { KubeadmProps } from 'kvorum/kubeadm';
import { MachineOs } from 'kvorum/machine';

import { ProcessWrites } from '../../lib/app/writer/process-writes';
import { kvorum } from '../cli/kvorum';
import type { Program } from '../cluster/changed-programs';
import { adopted, changed, edit, outputOf } from '../cluster/changed-programs';
import { ofKubeadm } from '../cluster/deployed-programs';
import { freshFolder, modeOf } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { hosts, OWN_IMAGE, WORKERS } from './clusters';

const folder = freshFolder();
silentStderr();
// One program runs several times here.
jest.replaceProperty(ProcessWrites, 'isKept', false);

type Props = Partial<KubeadmProps>;

function program(props: Props = {}, worker: Partial<ExistingWorker> = {}): Program {
  const machines = {
    os: MachineOs.flatcar({ release: '4230.2.0', contains: { ...OWN_IMAGE, crio: true, cniPlugins: '/opt/cni/bin' } }),
    workers: [{ ...WORKERS[0]!, ...worker }],
  };
  return (app) => ofKubeadm(3, props, [], { audit: AuditPolicy.recommended(), infrastructure: hosts(machines) })(app);
}

test.each<readonly [Props, string, string]>([
  [{ certSANs: ['api.example.org'] }, 'reconfigure-control-plane', 'step certificate-master03'],
  [{ auditLog: { maxAge: 181 } }, 'reconfigure-control-plane', 'value: "181"'],
  [{ folders: ['/run/konnectivity'] }, 'reconfigure-control-plane', 'hostPath: /run/konnectivity'],
  [{ encryptionKeyNumber: 2 }, 'rotate-encryption-key', 'wanted=(key2 key1)'],
])('%j needs %s, even with a lock that predates the option', (props, runbook, line) => {
  const lock = adopted(program(), folder());
  edit(lock, (text) => text.replace(/"(?:certSANs|auditLog|folders|encryptionKeyNumber)",/g, ''));
  const { code, text, app } = changed(program(props), lock);
  expect([code, text]).toEqual([3, expect.stringContaining(`needs a runbook: ${runbook}`)]);
  expect(outputOf(app, `lab/runbooks/${runbook}.sh`)).toContain(line);
});

test.each([
  ['settings of all kubelets', program({ kubelet: { maxPods: 200 } })],
  ['taints', program({}, { taints: [{ key: 'a', effect: 'NoSchedule' }] })],
  ['reboots', program({ masterReboots: { day: 'Tue', start: '03:00' } })],
])('%s reach only new machines', (what, after) => {
  const { text, app } = changed(after, adopted(program(), folder()));
  expect(text).toContain('existing machines are not changed');
  expect(text).not.toContain('needs a runbook');
  expect(existsSync(join(app.kvorumOutdir, 'lab/runbooks/update-masters.sh'))).toBe(what !== 'reboots');
});

test('explicit defaults and reordered names change nothing', () => {
  const lock = adopted(program({ certSANs: ['a', 'b'] }), folder());
  expect(changed(program({ certSANs: ['b', 'a'], auditLog: { maxAge: 30 }, encryptionKeyNumber: 1 }), lock).code).toBe(
    0,
  );
});

test('a master that is rebuilt during a rotation has both keys, and afterwards the lock records the new one', () => {
  const at = (path: string): string => join(folder(), path);
  const command = (...words: readonly string[]): unknown =>
    kvorum(...words, '--lock', at('lock.json'), '--output', at('out')).code;
  const keysOfMaster = (encryptionKeyNumber: number): unknown => {
    const app = new ClusterApp({ outdir: at('dist'), kvorumOutdir: at('out'), lock: at('lock.json') });
    program({ encryptionKeyNumber, secrets: ClusterSecrets.fromDirectory(at('secrets')) })(app);
    app.synth();
    return outputOf(app, 'lab/hosts/master02/master02.bu').match(/(?<=name: )key\d/g);
  };
  kvorum('secrets', 'init', at('secrets'));
  expect([keysOfMaster(1), command('accept', '--adopt')]).toEqual([['key1'], 0]);
  expect(() => keysOfMaster(2)).toThrow('--encryption-key 2');
  expect(kvorum('secrets', 'init', at('secrets'), '--encryption-key', '../x').code).toBe(64);
  kvorum('secrets', 'init', at('secrets'), '--encryption-key', '2');
  expect(kvorum('secrets', 'check', at('secrets')).out).toMatch(/ok +encryption-key-2/);

  expect(keysOfMaster(2)).toEqual(['key1', 'key2']);
  const key = readFileSync(at('secrets/encryption-key-2'), 'utf8').trim();
  expect([readFileSync(at('out/lab/encryption-key'), 'utf8'), modeOf(at('out/lab/encryption-key'))]).toEqual([
    key,
    '0600',
  ]);
  expect(readFileSync(at('out/lab/runbooks/rotate-encryption-key.sh'), 'utf8')).not.toContain(key);
  expect([command('accept'), command('accept', '--by-hand', 'a test')]).toEqual([1, 0]);

  expect([keysOfMaster(2), command('plan'), existsSync(at('out/lab/encryption-key'))]).toEqual([['key2'], 0, false]);
  cpSync(at('secrets/encryption-key'), at('secrets/encryption-key-2'));
  expect(() => keysOfMaster(2)).toThrow('encryption-key-2 of the running cluster');
});

describe('a lock that has the content of a file, as release 0.1.0 recorded it', () => {
  const files = [
    { flag: 'admission-control-config-file', path: '/etc/kubernetes/admission.yaml', content: 'plugins: []' },
  ];
  function oldLock(): string {
    const lock = adopted(program({ files }), folder());
    const content = '"kubeadm files[0].content": {"change":"is set when the cluster is made","value":"plugins: []"},';
    edit(lock, (text) => text.replace('"fields": {', `$&${content}`).replace('"!files.*.content",', ''));
    return lock;
  }

  test('shows no change', () => {
    expect(changed(program({ files }), oldLock()).code).toBe(0);
  });

  test('still gets the runbook for another change', () => {
    const { code, app } = changed(program({ files, auditLog: { maxAge: 181 } }), oldLock());
    expect([code, outputOf(app, 'lab/runbooks/reconfigure-control-plane.sh')]).toEqual([
      3,
      expect.stringContaining('"181"'),
    ]);
  });
});
