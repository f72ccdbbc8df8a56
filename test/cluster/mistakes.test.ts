import { generateKeyPairSync } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { App } from 'cdk8s';
import { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import type { ExistingHostsProps, SshAccess } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';
import type { DeckhouseProps } from 'kvorum/deckhouse';

import { asRunning } from '../deckhouse/running';
import { typeFaults } from '../docs/compile';
import { errorOf } from '../support/errors';
import { freshFolder } from '../support/folders';

// The mistakes of a first day. Each error says what is wrong, by the prop that the program has, and what to change; those
// that do not depend on each other come in one run. A synth that is forgotten is in test/package/synth-notes.test.ts.

const folder = freshFolder();
const MASTERS = [0, 1, 2].map((i) => ({ name: `master-${i}`, address: `10.0.0.${10 + i}`, bootstrapped: i === 0 }));
const ssh = (privateKey: unknown): SshAccess => ({ user: 'ubuntu', privateKey: privateKey as SecretValue });

interface Base {
  readonly hosts?: object;
  readonly deckhouse?: object;
  readonly cluster?: object;
  readonly app?: App;
}

/** Three masters on hosts that exist, changed by what a mistake gives. */
function cluster({ hosts, deckhouse, cluster: others, app }: Base = {}): MultiMasterCluster {
  const key = join(folder(), 'key');
  writeFileSync(key, generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' }));
  const infrastructure = { masters: MASTERS, ssh: ssh(SecretValue.fromFile(key)), ...hosts } as ExistingHostsProps;
  const distribution = { release: DeckhouseRelease.V1_76, ...deckhouse } as DeckhouseProps;
  return asRunning(
    new MultiMasterCluster(app ?? new ClusterApp({ outdir: join(folder(), 'dist') }), 'prod', {
      replicas: 3,
      infrastructure: new ExistingHosts(infrastructure),
      distribution: new Deckhouse(distribution),
      ...others,
    }),
  );
}

const synth = (base: Base): void => (cluster(base).node.root as App).synth();
const install = (options: object): object => ({ install: options });

const MISSING = 'KVORUM_TEST_MISSING_KEY';
const HOST_TWICE = [...MASTERS.slice(0, 2), { name: 'master-2', address: '10.0.0.10' }];

/** What was done, and what every error of the run must say: its code, its place, and the change. */
const MISTAKES: readonly (readonly [string, () => unknown, readonly (readonly [string, ...string[]])[]])[] = [
  ['1: replica', () => cluster({ cluster: { replica: 3 } }), [['KV1201', '[prod replica]', 'did you mean replicas?']]],
  ['2: an unknown release', () => DeckhouseRelease.of('1.60'), [['KV3001', '"1.60"', '1.66 and later']]],
  [
    '3: four replicas',
    () => cluster({ cluster: { replicas: 4 } }),
    [['KV2001', '[prod replicas]', 'set replicas to 3']],
  ],
  [
    '4: one host twice, and a network in place of an address',
    () => cluster({ hosts: { masters: [MASTERS[0], MASTERS[0], { name: 'c', address: '10.0.0.12/24' }] } }),
    [
      ['KV2004', '[prod infrastructure.masters[2].address]', '"10.0.0.12/24"', 'such as 10.0.0.10'],
      ['KV2003', 'the same name', 'master-0'],
      ['KV2003', 'the same address', '10.0.0.10'],
    ],
  ],
  [
    '5: a variable that is not set',
    () => synth({ hosts: { ssh: ssh(SecretValue.fromEnv(MISSING)) } }),
    [['KV1101', '[prod infrastructure.ssh.privateKey]', `set ${MISSING}`]],
  ],
  [
    '6: a key file that is not there',
    () => synth({ hosts: { ssh: ssh(SecretValue.fromFile('./keys/id_rsa')) } }),
    [['KV1101', '[prod infrastructure.ssh.privateKey]', './keys/id_rsa does not exist', 'create the file']],
  ],
  [
    '7: certSans',
    () => cluster({ deckhouse: { controlPlaneManager: { apiserver: { certSans: ['a'] } } } }),
    [['KV1201', 'prop:    distribution.controlPlaneManager.apiserver.certSans', 'did you mean certSANs?']],
  ],
  [
    '8: networks that overlap',
    () =>
      synth({
        deckhouse: {
          ...install({ podSubnetCIDR: '10.111.0.0/16' }),
          internalNetworkCIDRs: ['10.0.0.0/24', '10.111.0.0/24'],
        },
      }),
    [['KV3704', 'prop:    distribution.internalNetworkCIDRs[1]', '10.111.0.0/24 and 10.111.0.0/16', 'do not overlap']],
  ],
  [
    '9: an hour that no day has',
    () => synth({ cluster: { etcd: { backup: { schedule: '0 25 * * *' } } } }),
    [['KV3410', 'prop:    etcd.backup.schedule', '0 25 * * *', 'five fields']],
  ],
  [
    '10: a policy that is not there',
    () => AuditPolicy.fromFile('policy.yaml'),
    [['KV4153', 'policy.yaml', 'check the path']],
  ],
  [
    '11: two clusters of one id',
    () => cluster({ app: cluster().node.root as App }),
    [['KV1008', '[prod id]', 'already', 'pass a string that is unique']],
  ],
  [
    '12: a node group with three faults',
    () =>
      cluster().deckhouse.addNodeGroup('DB_1', {
        labels: { tier: 'has space' },
        taints: [{ key: 'x', effect: 'NoShedule' as 'NoSchedule' }],
      }),
    [
      ['KV1206', 'metadata.name', '"DB_1"'],
      ['KV1206', 'labels.tier', '"has space"'],
      ['KV1204', 'taints[0].effect', 'did you mean NoSchedule?'],
    ],
  ],
  [
    '13: a release as a text',
    () => cluster({ deckhouse: { release: '1.76' } }),
    [['KV3001', '[release]', "of('1.76')"]],
  ],
  [
    '14: settings and a key of other types',
    () =>
      cluster({
        hosts: { ssh: ssh('a string') },
        deckhouse: { global: { highAvailability: 'yes', modules: { publicDomainTemplate: 'example.com' } } },
      }),
    [
      ['KV2006', '[prod infrastructure.ssh.privateKey]', 'SecretValue.fromEnv'],
      ['KV1203', 'prop:    distribution.global.highAvailability', 'true or false'],
      ['KV1206', 'prop:    distribution.global.modules.publicDomainTemplate', '%s'],
    ],
  ],
  [
    "15: a setting of a later release, and a worker with a master's address",
    () =>
      cluster({
        hosts: { workers: [{ name: 'worker-0', address: '10.0.0.10' }] },
        deckhouse: { controlPlaneManager: { etcd: { defrag: true } } },
      }),
    [
      ['KV2003', 'the same address', '10.0.0.10'],
      ['KV1207', 'prop:    distribution.controlPlaneManager.etcd.defrag', '1.77 and later'],
    ],
  ],
  [
    '16: the public key for the private one',
    () => {
      writeFileSync(join(folder(), 'key.pub'), 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGPb ops@example.com\n');
      synth({ hosts: { ssh: ssh(SecretValue.fromFile(join(folder(), 'key.pub'))) } });
    },
    [['KV1103', '[prod infrastructure.ssh.privateKey]', 'a private key in PEM form']],
  ],
  [
    '17: a version of Kubernetes that the release does not run',
    () => cluster({ deckhouse: install({ kubernetesVersion: '1.20' }) }),
    [['KV1204', 'prop:    distribution.install.kubernetesVersion', '"1.20"', '1.31, 1.32']],
  ],
  [
    '18: secrets in a plain cdk8s.App',
    () => synth({ app: new App({ outdir: join(folder(), 'dist') }) }),
    [['KV1104', '[prod infrastructure.ssh.privateKey]', 'use ClusterApp as the root']],
  ],
  [
    '20: five faults at once',
    () =>
      cluster({
        cluster: { replicas: 4 },
        hosts: { masters: HOST_TWICE, ssh: ssh(SecretValue.fromEnv(MISSING)) },
        deckhouse: {
          controlPlaneManager: { apiserver: { certSans: ['a'] } },
          ...install({ podSubnetCIDR: '10.222.0.0/17', serviceSubnetCIDR: '10.222.0.0/16' }),
        },
      }),
    [
      ['KV2001', '[prod replicas]'],
      ['KV2003', 'the same address'],
      ['KV1201', 'did you mean certSANs?'],
      ['KV3704', '10.222.0.0/16 and 10.222.0.0/17'],
      ['KV1101', '[prod infrastructure.ssh.privateKey]'],
    ],
  ],
];

test.each(MISTAKES)('%s', (_, make, expected) => {
  const { all, stack = '' } = errorOf(make);
  expect(all.map(({ code }) => code)).toEqual(expected.map(([code]) => code));
  for (const [i, { message, fix }] of all.entries()) {
    for (const words of expected[i]!) expect(message).toContain(words);
    expect(fix).not.toBe('');
  }
  // The first line of the trace is one of the program.
  expect(stack.split('\n').find((line) => /^ +at /.test(line))).toContain('mistakes.test.ts');
});

test('3: the compiler lists the allowed values of replicas', () => {
  const text =
    "import type { MultiMasterClusterProps } from 'kvorum';\nexport const props: MultiMasterClusterProps = { replicas: 4 };\n";
  const [fault = ''] = typeFaults([{ page: 'mistake', line: 1, text, language: 'ts', fails: true, shown: [] }]);
  expect(fault).toContain("mistake:2: Type '4' is not assignable to type");
  for (const value of ['1', '3', '5', '7', '"2+arbiter"']) expect(fault).toContain(value);
});

test('without any of the mistakes, the cluster is written', () => {
  expect(() => synth({})).not.toThrow();
});

test('a plain cdk8s.App without secrets is written', () => {
  const app = new App({ outdir: join(folder(), 'dist') });
  expect(() => synth({ app, hosts: { ssh: undefined } })).not.toThrow();
});

test('a test program gets no errors about secrets that it does not read', () => {
  const app = ClusterApp.forTesting();
  const mistake = { app, cluster: { replicas: 4 }, hosts: { ssh: ssh(SecretValue.fromEnv(MISSING)) } };
  expect(errorOf(() => cluster(mistake)).all.map(({ code }) => code)).toEqual(['KV2001']);
});
