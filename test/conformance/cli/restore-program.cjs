// A kubeadm cluster whose scripts only note that they ran, and with which arguments.
const { writeFileSync } = require('node:fs');
const { basename } = require('node:path');

const { ClusterApp, ExistingHosts, MultiMasterCluster } = require('kvorum');
const { BalancerPrograms, NodeLocalEndpoint } = require('kvorum/balancer');
const k = require('kvorum/kubeadm');
const { LoginUser, MachineOs } = require('kvorum/machine');

const { version = '1.34.3', phase, isInCloud, replicas = 3, cores = 4 } = require(`${process.cwd()}/wish.json`);

const SSH_KEY = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f';
const os = MachineOs.debian({ release: '13' });
const existingHosts = () =>
  new ExistingHosts({
    os,
    masters: [1, 2, 3].map((i) => ({ name: `m${i}`, address: `192.0.2.${i}` })),
    workers: [{ name: 'w1', address: '192.0.2.9' }],
  });
const cloud = () =>
  new (require('kvorum/yandex').YandexCloud)({
    os,
    folderId: 'b1g4c2a3g6vkffp3qacq',
    imageFamily: 'debian-13',
    network: { cidr: '10.0.0.0/16' },
    zones: ['ru-central1-a', 'ru-central1-d', 'ru-central1-e'],
    masters: { cores, memory: 8 },
    parts: [new LoginUser({ name: 'root', sshAuthorizedKeys: [SSH_KEY] })],
    sshClients: ['10.1.0.0/16'],
    apiClients: ['10.1.0.0/16'],
  });

const app = new ClusterApp();
new MultiMasterCluster(app, 'toy', {
  replicas,
  distribution: new k.Kubeadm({
    kubernetesVersion: k.KubernetesVersion.of(version),
    phase,
    secrets: k.ClusterSecrets.fromDirectory(process.env.SECRETS),
    programs: k.KubernetesPrograms.release(),
    runtime: k.ContainerRuntime.containerdPackage(),
    network: k.ClusterNetwork.flannel(),
  }),
  infrastructure: isInCloud ? cloud() : existingHosts(),
  endpoint: new NodeLocalEndpoint({
    name: 'api.toy.internal',
    port: 8443,
    ca: k.Kubeadm.CA_FILE,
    programs: BalancerPrograms.packages(),
  }),
});
app.synth();

if (isInCloud) writeFileSync('kvorum.out/toy/apply.sh', '#!/bin/sh\nexec ./cloud "$@"\n');
for (const path of [
  isInCloud ? 'hosts/apply' : 'apply',
  'runbooks/restore-cluster',
  'runbooks/status',
  'runbooks/back-up',
]) {
  const name = basename(path);
  const script = `#!/bin/sh
case $* in
  --check-host-keys) [ ! -e on-host-keys ] || . ./on-host-keys; exit ;;
  *--check*) exit ;;
esac
echo "$* $KVORUM_CONFIRMED" > given-${name}
exec ./step ${name}
`;
  writeFileSync(`kvorum.out/toy/${path}.sh`, script);
}
