// A kubeadm cluster with its real apply.sh. Its runbooks only note that they ran.
const { readdirSync, writeFileSync } = require('node:fs');
const { basename } = require('node:path');

const { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue } = require('kvorum');
const { NodeLocalEndpoint } = require('kvorum/balancer');
const k = require('kvorum/kubeadm');
const { MachineOs } = require('kvorum/machine');

const { version = '1.34.3', workers = [1, 2], motd, token, zone, ...props } = require(`${process.cwd()}/wish.json`);

const file = (name, contents) => ({ name, bind: (machine) => machine.addFile({ path: `/etc/${name}`, contents }) });

const app = new ClusterApp();
new MultiMasterCluster(app, 'toy', {
  replicas: 1,
  distribution: new k.Kubeadm({
    kubernetesVersion: k.KubernetesVersion.of(version),
    secrets: k.ClusterSecrets.fromDirectory(process.env.SECRETS),
    network: k.ClusterNetwork.flannel(),
    ...props,
  }),
  infrastructure: new ExistingHosts({
    os: MachineOs.debian({ release: '13' }),
    masters: [{ name: 'm0', address: '192.0.2.1' }],
    workers: workers.map((i) => ({ name: `w${i}`, address: `192.0.2.1${i}`, zone })),
    parts: [...(motd ? [file('motd', motd)] : []), ...(token ? [file('token', SecretValue.fromFile('token'))] : [])],
  }),
  endpoint: new NodeLocalEndpoint({ port: 7445 }),
});
app.synth();

const runbooks = 'kvorum.out/toy/runbooks';
for (const file of readdirSync(runbooks).filter((name) => name.endsWith('.sh'))) {
  writeFileSync(`${runbooks}/${file}`, `#!/bin/sh\nexec ./step ${basename(file, '.sh')} "$@"\n`);
}
