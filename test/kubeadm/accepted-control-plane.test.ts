/** What the plan says about an upgrade, and which control plane the runbooks take for the accepted one. */
import { Findings } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { KubernetesVersion } from 'kvorum/kubeadm';
import type { KubeadmProps } from 'kvorum/kubeadm';

import { Lock } from '../../lib/changes/lock/lock';
import { takeChanges } from '../../lib/plan/delivered-changes';
import { asVersion2 } from '../changes/earlier-lock';
import { kvorum } from '../cli/kvorum';
import { adopted, changed, edit, outputOf } from '../cluster/changed-programs';
import type { ChangeResult, Program } from '../cluster/changed-programs';
import { ofKubeadm } from '../cluster/deployed-programs';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';

const folder = freshFolder();
silentStderr();

function program(version: string, props: Partial<KubeadmProps> = {}, masters: 1 | 3 = 1): Program {
  return ofKubeadm(masters, { kubernetesVersion: KubernetesVersion.of(version), ...props });
}

function accept({ app }: ChangeResult, lock: string): void {
  expect(kvorum('accept', '--by-hand', 'done', '--lock', lock, '--output', app.kvorumOutdir)).toMatchObject({
    code: 0,
  });
}

function configurationIn({ app }: ChangeResult, runbook: string): string {
  return /^configuration='([^']+)'$/m.exec(outputOf(app, `lab/runbooks/${runbook}.sh`))![1]!;
}

test.each([
  ['1.33.4', '1.34.3', '3.5.30', true],
  ['1.36.3', '1.37.0', '3.6.11', false],
  ['1.34.3', '1.35.0', undefined, false],
])('the plan from %s to %s has the etcd step %s, and is empty afterwards', (from, to, etcd, addsFlag) => {
  const props = { imageRepository: 'mirror.example.org/k8s' };
  const lock = adopted(program(from, props), folder());
  const before = Lock.read(lock)!.cluster('lab')!;
  const upgrade = changed(program(to, props), lock);
  expect(upgrade.text).toContain('drains every node, one at a time; there is no rollback');
  expect(/upgrades etcd to (\S+) first/.exec(upgrade.text)?.[1]).toBe(etcd);
  expect(upgrade.text.includes('upgrade-kubernetes; sets --authentication-config')).toBe(addsFlag);
  expect(upgrade.text).not.toContain('reconfigure-control-plane');
  expect(outputOf(upgrade.app, 'lab/images.txt').match(/.*\/etcd:.*/g)![1]).toBe(
    etcd && `mirror.example.org/k8s/etcd:${etcd}-0`,
  );
  accept(upgrade, lock);
  expect(changed(program(to, props), lock).text).toContain('nothing changes');

  // `kvorum apply` records the rows of the runbook first.
  const after = Lock.read(lock)!.cluster('lab')!;
  expect(takeChanges(before, after, ({ delivery }) => delivery === 'runbook').record.fields).toEqual(after.fields);
});

describe('a lock of release 0.3', () => {
  const unchanged = program('1.34.3');
  function releasedLock(hasRunRunbook: boolean): string {
    const lock = adopted(unchanged, folder());
    const evidence = hasRunRunbook ? '"accepted": {"plan": "0123456789abcdef"}, ' : '';
    edit(lock, (text) =>
      asVersion2(text.replace(/.*anonymousRequests.*\n/, '').replace('"platform"', `${evidence}"platform"`)),
    );
    return lock;
  }

  test('gets no row if the cluster was created with its version', () => {
    expect(changed(unchanged, releasedLock(false)).text).toContain('nothing changes');
  });

  test('gets a row for the flag that an upgrade left out, after any other runbook', () => {
    const lock = releasedLock(true);
    const larger = program('1.34.3', {}, 3);
    const scaling = changed(larger, lock);
    expect(scaling.text).not.toContain('anonymousRequests');
    accept(scaling, lock);
    const flag = changed(larger, lock);
    expect(flag.text).toMatch(/anonymousRequests .* reconfigure-control-plane; sets --authentication-config/);
    expect(outputOf(flag.app, 'lab/runbooks/reconfigure-control-plane.sh')).toContain(
      'the new content of /etc/kubernetes/authentication/config.yaml',
    );
    accept(flag, lock);
    expect(changed(larger, lock).text).toContain('nothing changes');
  });
});

describe('changes that are not accepted', () => {
  const plain = ofKubeadm(1);
  const withAllSettings = ofKubeadm(
    1,
    {
      apiServerProxy: { url: 'http://10.0.0.1:3128', noProxy: ['.example.org', '.example.com'] },
      auditLog: { maxAge: 7 },
      certSANs: ['api.example.org'],
      encryption: 'none',
      extraArgs: { apiServer: { 'event-ttl': '2h' }, etcd: { 'snapshot-count': '5000' } },
      featureGates: { RootlessControlPlane: false },
      files: [{ flag: 'token-auth-file', path: '/etc/kubernetes/tokens.csv', content: 'a,b,c' }],
      folders: ['/etc/kubernetes/extra'],
      kubeProxy: false,
      drainWatches: true,
      nodeFailure: { grace: '50s' },
    },
    [],
    { audit: AuditPolicy.recommended() },
  );
  const customized: Program = (app) => {
    withAllSettings(app);
    Findings.of(app).acknowledge('KV6661', 'no Service is needed');
  };
  const unsorted = ofKubeadm(1, { hardening: true, extraArgs: { apiServer: { v: '2', 'event-ttl': '2h' } } });

  test.each([
    ['new settings', plain, customized],
    ['removed settings', customized, plain],
    ['hardening', plain, ofKubeadm(1, { hardening: true })],
    ['an upgrade', program('1.33.4'), program('1.34.3')],
    ["the lock's order of flags", unsorted, unsorted],
  ])('reach neither a repair nor a restore: %s', (_, accepted, wanted) => {
    const lock = adopted(accepted, folder());
    const pending = changed(wanted, lock);
    expect(kvorum('accept', '--forget', 'lab', '--lock', lock)).toMatchObject({ code: 0 });
    const expected = configurationIn(changed(accepted, lock), 'repair-host');
    expect(configurationIn(pending, 'repair-host')).toBe(expected);
    expect(configurationIn(pending, 'restore-cluster')).toBe(expected);
  });
});
