// A Deckhouse cluster on the masters of a toy project. Its scripts only note that they ran.
const { existsSync, writeFileSync } = require('node:fs');

const { ClusterApp, ExistingHosts, Findings, MultiMasterCluster, SecretValue } = require('kvorum');
const { Cni, Deckhouse, DeckhouseRelease } = require('kvorum/deckhouse');

const { replicas = 1, workers = 2, release = '1.76', logLevel, selectorLabel, joined } = require(
  `${process.cwd()}/wish.json`,
);

const hosts = (prefix, length, first) =>
  Array.from({ length }, (_, i) => ({ name: `${prefix}${i}`, address: `192.0.2.${first + i}` }));
const app = new ClusterApp();
const cluster = new MultiMasterCluster(app, 'toy', {
  replicas,
  distribution: new Deckhouse({
    release: DeckhouseRelease.of(release),
    cni: Cni.cilium({ tunnelMode: 'VXLAN' }),
    deckhouse: { logLevel, releaseChannel: 'Stable' },
    selectorLabel,
  }),
  infrastructure: new ExistingHosts({
    masters: hosts('m', replicas, 1),
    workers: hosts('w', workers, 20).map((host) => ({ ...host, bootstrapped: joined })),
    ssh: { user: 'ops', privateKey: SecretValue.fromFile('key') },
  }),
});
if (workers === 0) Findings.of(cluster).acknowledge('KV3742', 'nothing runs on this cluster');
app.synth();

for (const name of ['status', 'scale-masters', 'remove-nodes', 'upgrade-deckhouse']) {
  const script = `kvorum.out/toy/runbooks/${name}.sh`;
  if (existsSync(script)) writeFileSync(script, `#!/bin/sh\nexec ./step ${name}\n`);
}
// No controller turns these StaticInstances into nodes.
const check = 'kvorum.out/toy/dhctl/check-nodes.sh';
if (existsSync(check)) writeFileSync(check, '#!/bin/sh\n');
