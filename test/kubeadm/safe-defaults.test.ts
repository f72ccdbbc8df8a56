/** What a new cluster gets without any prop, and how a cluster of 0.5.0 gets there. */
import { readFileSync } from 'node:fs';

import { ClusterApp, MultiMasterCluster } from 'kvorum';
import type { MultiMasterClusterProps } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { EtcdBackup, EtcdDefragmentation, EtcdVersion } from 'kvorum/etcd';
import { KubernetesVersion } from 'kvorum/kubeadm';
import type { KubeadmProps } from 'kvorum/kubeadm';

import { POSTPONE_DEFAULTS } from '../../lib/changes/postponed-defaults';
import { withDefaultsOfPods } from '../../lib/kubeadm/changes/running-defaults';
import { asVersion2 } from '../changes/earlier-lock';
import type { Program } from '../cluster/changed-programs';
import { adopted, changed, edit, outputOf } from '../cluster/changed-programs';
import { refusals } from '../support/errors';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { hosts, kubeadm, lab } from './clusters';

const folder = freshFolder();
silentStderr();

type Props = Partial<KubeadmProps>;
type Options = Partial<MultiMasterClusterProps>;

const toolImage = 'docker.io/curlimages/curl:8.14.1';
const OFF: Props = { hardening: false, clientCa: 'chain', certificateRenewal: false, drainWatches: false };
const NO_OPTIONS: Options = { audit: false, etcd: { backup: false } };

function cluster(app: ClusterApp, props: Props = {}, options: Options = {}): MultiMasterCluster {
  const distribution = kubeadm({ phase: 'steady', hardening: undefined, clientCa: undefined, ...props });
  return lab(app, distribution, { etcd: undefined, ...options });
}
const program =
  (props?: Props, options?: Options): Program =>
  (app) =>
    void cluster(app, props, options);

const SIGNS = {
  backup: /kind: CronJob/,
  audit: /audit-policy-file/,
  renewal: /kvorum-renew-certificates\.timer/,
  hardening: /enforce: baseline/,
  drainWatches: /shutdown-watch-termination-grace-period/,
  clientCa: /clientCAFile/,
  signingCa: /cluster-signing-cert-file/,
};
const ALL = Object.keys(SIGNS);

/** The defaults that the manifests and a creating master have. */
function defaultsOf(props: Props = {}, options: Options = {}): readonly string[] {
  const app = ClusterApp.forTesting();
  cluster(app, { phase: 'bootstrap', ...props }, options);
  const files = app.render().filter(({ path }) => /(?:\.k8s\.yaml|master01\.bu)$/.test(path));
  return ALL.filter((name) => files.some(({ text }) => SIGNS[name].test(text)));
}

/** The lock that 0.5.0 wrote for a program with these settings. */
function lockOf050(props: Props = {}, options: Options = {}): string {
  const lock = adopted(program({ ...OFF, ...props }, { ...NO_OPTIONS, ...options }), folder());
  edit(lock, (text) =>
    JSON.stringify(JSON.parse(asVersion2(text)), (key, value) => (key === 'kubeadm signingCa' ? undefined : value)),
  );
  return lock;
}

function planned(next: Program, lock: string) {
  const { app, text } = changed(next, lock);
  const { changes, runbooks } = JSON.parse(outputOf(app, 'lab/plan.json'));
  const { fields, objects, unknown } = JSON.parse(outputOf(app, 'lab/shape.json')).clusters.lab;
  const rows = changes.filter(({ subject }) => subject === 'kubeadm');
  const jobs = Object.keys(objects).filter((key) => key.startsWith('CronJob/'));
  const read = (path: string) => outputOf(app, `lab/${path}`);
  return { app, text, rows, runbooks: Object.keys(runbooks), fields, jobs, unknown, read };
}
const propertiesOf = (rows) => rows.map(({ property }) => property).sort();

describe('a new cluster', () => {
  it('has all defaults, and the same files as a program that names them', () => {
    expect(defaultsOf()).toEqual(ALL);
    const named: Props = { hardening: true, clientCa: 'signing', certificateRenewal: true, drainWatches: true };
    const [plain, explicit] = [
      program(),
      program({ ...named, hostsFile: 'masters' }, { audit: AuditPolicy.recommended(), etcd: { backup: {} } }),
    ].map((one) => {
      const app = ClusterApp.forTesting();
      one(app);
      // The record tells an adoption which settings are only defaults, and the report has its digest.
      return app.render().map(({ text }) => text.replace(/\s*"defaulted": \[[^\]]*\],|"sha256": "\w+"/g, ''));
    });
    expect(plain).toEqual(explicit);
  });

  it.each<readonly [string, Props, Options?]>([
    ['backup', {}, { etcd: { backup: false } }],
    ['audit', {}, { audit: false }],
    ['renewal', { certificateRenewal: false }],
    ['hardening', { hardening: false }],
    ['drainWatches', { drainWatches: false }],
    ['clientCa', { clientCa: 'chain' }],
  ])('can turn off %s alone', (name, props, options = {}) => {
    expect(defaultsOf(props, options)).toEqual(ALL.filter((one) => one !== name));
  });

  it("keeps the program's own audit policy file", () => {
    const files = [{ flag: 'audit-policy-file', path: '/etc/kubernetes/own/audit.yaml', content: 'kind: Policy' }];
    const app = ClusterApp.forTesting();
    const config = JSON.stringify(cluster(app, { phase: 'bootstrap', files }).machine('master01').toButane());
    expect(config).not.toContain('audit-log-path');
  });

  it('has only the backup that the program adds, even under the same ID', () => {
    const app = ClusterApp.forTesting();
    const image = 'registry.k8s.io/etcd:3.6.8-0';
    new EtcdBackup(cluster(app), 'etcd-backup', { version: EtcdVersion.V3_6, image, toolImage, hostPath: '/srv/own' });
    const { text } = app.render().find(({ path }) => path.endsWith('lab.k8s.yaml'))!;
    expect([text.match(/kind: CronJob/g), text.includes('/srv/own')]).toEqual([['kind: CronJob'], true]);
  });

  it.each([{ audit: false }, { etcd: { backup: false } }] as const)('of Deckhouse rejects %j', (options) => {
    const create = () => new MultiMasterCluster(ClusterApp.forTesting(), 'prod', { replicas: 3, ...options });
    expect(refusals(create)).toEqual([expect.stringMatching(/^KV2205 (?:audit|etcd\.backup)$/)]);
  });
});

describe('the namespace of the etcd jobs', () => {
  const exempt = ({ fields }) => fields['kubeadm hardening.exemptNamespaces'].value;
  const withDefragmentation =
    (options: Options): Program =>
    (app) =>
      void new EtcdDefragmentation(cluster(app, {}, options), 'defragmentation', { toolImage });

  it.each<readonly [Options, string, readonly string[]]>([
    [{}, 'kube-system', []],
    [{ etcd: { backup: {} } }, 'kube-system', []],
    [{ namespace: 'shop' }, 'kube-system', []],
    [{ namespace: 'ops', etcd: { backup: {} } }, 'ops', ['ops']],
    [{ etcd: { backup: { namespace: 'ops' } } }, 'ops', ['ops']],
  ])('with %j is %s', (options, namespace, exemptions) => {
    const plan = planned(program({}, options), adopted(program({}, options), folder()));
    expect([plan.jobs, exempt(plan)]).toEqual([
      [`CronJob/${namespace}/etcd-backup`],
      ['kube-flannel', 'kube-system', ...exemptions],
    ]);
  });

  it('is kube-system for a job that the program adds', () => {
    const { jobs } = planned(withDefragmentation({}), adopted(program(), folder()));
    expect(jobs).toContain('CronJob/kube-system/defragmentation');
  });

  it('may be default only if the program exempts it', () => {
    const options = { etcd: { backup: { namespace: 'default' } } };
    const synth = (props: Props) => () => {
      const app = ClusterApp.forTesting();
      cluster(app, props, options);
      app.synth();
    };
    expect(refusals(synth({}))).toEqual(['KV6652 namespace']);
    expect(refusals(synth({ hardening: { exemptNamespaces: ['default'] } }))).toEqual([]);
  });

  it.each<Options>([{ etcd: { backup: {} } }, {}])(
    'stays in a running cluster, and status names the step: %j',
    (options) => {
      const lock = lockOf050({ hardening: { exemptNamespaces: ['default'] } }, { etcd: { backup: {} } });
      edit(lock, (text) => text.replaceAll('CronJob/kube-system/', 'CronJob/'));
      const plan = planned(program({}, options), lock);
      expect([plan.jobs, exempt(plan)]).toEqual([['CronJob/etcd-backup'], ['default', 'kube-flannel', 'kube-system']]);
      expect(plan.read('runbooks/status.sh')).toContain('runs in the namespace default');
      const moved = planned(program({}, { etcd: { backup: { namespace: 'kube-system' } } }), lock);
      expect([moved.jobs, moved.runbooks]).toEqual([['CronJob/kube-system/etcd-backup'], ['harden-cluster']]);
      expect(moved.read('runbooks/status.sh')).not.toContain('runs in the namespace default');
    },
  );
});

describe('a cluster of 0.5.0 without any of these props', () => {
  it('gets the harmless defaults from one runbook, and each row names its restart', () => {
    const { rows, runbooks, jobs, read } = planned(program(), lockOf050());
    expect([propertiesOf(rows), runbooks, jobs]).toEqual([
      ['audit', 'certificateRenewal', 'drainWatches', 'signingCa'],
      ['reconfigure-control-plane'],
      ['CronJob/kube-system/etcd-backup'],
    ]);
    expect(rows.filter(({ note }) => !note.includes('restarts'))).toEqual([]);
    // These hosts boot from Ignition, so only the runbook can give them the timer.
    const script = read('runbooks/reconfigure-control-plane.sh');
    expect(script.match(/(?<=^step )(?:signing-ca|files|kubelet\S+|configuration)(?= )/gm)).toEqual([
      'signing-ca',
      'files',
      'configuration',
    ]);
    expect(script).toContain('master01,master02,master03 kvorum-renew-certificates.timer');
  });

  it('keeps its hardening and its client CA, until the program chooses', () => {
    const lock = lockOf050();
    const kept = planned(program(), lock);
    expect(kept.read('runbooks/reconfigure-control-plane.sh')).not.toMatch(
      /client-ca-file|kubelet-certificate-authority/,
    );
    expect(kept.read('runbooks/status.sh').match(/found default-not-chosen/g)).toHaveLength(2);
    const chosen = planned(program({ hardening: false, clientCa: 'chain' }), lock);
    expect(chosen.fields).toEqual(kept.fields);
    expect(chosen.read('runbooks/status.sh')).not.toContain('default-not-chosen');
  });

  it('restarts every kubelet for another client CA, workers first', () => {
    const { read } = planned(program({ clientCa: 'signing' }), lockOf050());
    expect(read('runbooks/reconfigure-control-plane.sh').match(/(?<=^step kubelet-)\w+/gm)).toEqual([
      'worker01',
      'master01',
      'master02',
      'master03',
    ]);
  });

  it('has repairs that do not bring the new settings', () => {
    const { read } = planned(program(), lockOf050());
    for (const name of ['repair-host', 'restore-cluster', 'replace-master'])
      expect(read(`runbooks/${name}.sh`)).not.toMatch(/name: (?:audit-policy-file|cluster-signing-cert-file)/);
  });

  it('has the renewal already if it is hardened', () => {
    const { rows } = planned(program(), lockOf050({ hardening: true }));
    expect(propertiesOf(rows)).toEqual(['audit', 'drainWatches', 'signingCa']);
  });

  it.each<readonly [string, Props, Options]>([
    ['remove-nodes', {}, { infrastructure: hosts({ workers: [] }) }],
    ['upgrade-kubernetes', { kubernetesVersion: KubernetesVersion.of('1.36.4') }, {}],
    ['harden-cluster', { hardening: true }, {}],
    ['rotate-encryption-key', { encryptionKeyNumber: 2 }, {}],
  ])('gets them only after %s, and its hosts do not get their files before', (runbook, props, options) => {
    const { rows, runbooks, app } = planned(program(props, options), lockOf050());
    expect(runbooks).toEqual([runbook]);
    expect(rows.filter((row) => row.runbook !== runbook)).toEqual([]);
    const { text } = app.render().find(({ path }) => path.endsWith('master01.bu'))!;
    expect(text).not.toMatch(/audit\/policy|signing\/ca\.crt|renew-certificates/);
  });

  it('gets none while the variable postpones them, but still what the program asks for', () => {
    const lock = lockOf050();
    jest.replaceProperty(process, 'env', { ...process.env, [POSTPONE_DEFAULTS]: '1' });
    try {
      expect(planned(program(), lock).runbooks).toEqual([]);
      expect(propertiesOf(planned(program({ drainWatches: true }), lock).rows)).toEqual(['drainWatches']);
    } finally {
      jest.restoreAllMocks();
    }
  });
});

describe('an adopted cluster', () => {
  const recordIn = (lock: string) => JSON.parse(readFileSync(lock, 'utf8')).clusters.lab;
  const pod = (component: string, ...flags: readonly string[]) => ({
    metadata: { labels: { component } },
    spec: { containers: [{ command: [component, ...flags.map((flag) => `--${flag}`)] }] },
  });

  it('is not recorded as hardened by default, and its output stays the same', () => {
    const lock = adopted(program(), folder());
    const { fields, unknown, defaulted } = recordIn(lock);
    expect([fields['kubeadm hardening'], fields['kubeadm clientCa'], defaulted]).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
    expect(unknown).toEqual(expect.arrayContaining(['kubeadm clientCa', 'kubeadm hardening']));
    const { text, read } = planned(program(), lock);
    expect(text).toContain('nothing changes');
    expect(read('runbooks/status.sh')).toContain('found defaults-unread');
  });

  it('is recorded as the program says, if it says so', () => {
    const props: Props = { hardening: true, clientCa: 'signing' };
    const lock = adopted(program(props), folder());
    expect(recordIn(lock).fields['kubeadm hardening'].value).toBe(true);
    expect(planned(program(), lock).read('runbooks/status.sh')).not.toMatch(/defaults-unread|default-not-chosen/);
  });

  it('may choose either value afterwards', () => {
    const lock = adopted(program(), folder());
    expect(planned(program({ hardening: true }), lock).runbooks).toEqual(['harden-cluster']);
    expect(planned(program({ hardening: false }), lock).rows).toEqual([]);
  });

  it('keeps only the defaults that its control plane runs with', () => {
    const record = recordIn(adopted(program(), folder()));
    const valuesWith = (...pods) => {
      const { fields, unknown } = withDefaultsOfPods(record, pods)!;
      expect(unknown).toEqual(['unsent']);
      const names = ['hardening', 'clientCa', 'signingCa', 'certificateRenewal', 'drainWatches', 'audit'];
      return names.filter((name) => (fields[`kubeadm ${name}`]?.value ?? 'none') !== 'none');
    };
    const hardened = [
      'profiling=false',
      'service-account-extend-token-expiration=false',
      'kubelet-certificate-authority=/ca',
    ];
    const former = pod('kube-controller-manager', 'cluster-signing-cert-file=/etc/kubernetes/pki/ca.crt');
    expect(valuesWith(pod('kube-apiserver'), former)).toEqual([]);
    expect(valuesWith(pod('kube-apiserver', ...hardened), former)).toEqual(['hardening', 'certificateRenewal']);
    expect(valuesWith(pod('kube-apiserver', ...hardened), pod('kube-apiserver'), former)).toEqual([]);
    const signing = 'client-ca-file=/etc/kvorum/pki/signing/ca.crt';
    const current = [...hardened, signing, 'audit-policy-file=/a', 'shutdown-watch-termination-grace-period=5s'];
    expect(valuesWith(pod('kube-apiserver', ...current), pod('kube-controller-manager', signing))).toHaveLength(6);
    expect(withDefaultsOfPods(record, [pod('etcd')])).toBeUndefined();
  });
});

test('a program can test the default audit policy', () => {
  const request = { verb: 'create', resource: 'secrets', namespace: 'shop' };
  expect(cluster(ClusterApp.forTesting()).audit?.evaluate(request).level).toBe('Metadata');
  expect(cluster(ClusterApp.forTesting(), {}, { audit: false }).audit).toBeUndefined();
});
