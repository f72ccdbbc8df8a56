// Two kubeadm clusters in a cloud, from one construct. settings.json says how they differ, and whether each has its own app.
const { ApiObject, Chart } = require('cdk8s');
const { Construct } = require('constructs');
const { ClusterApp, Findings, MultiMasterCluster, SecretValue } = require('kvorum');
const { NodeLocalEndpoint } = require('kvorum/balancer');
const k = require('kvorum/kubeadm');
const m = require('kvorum/machine');
const { YandexCloud } = require('kvorum/yandex');

const settings = JSON.parse(require('node:fs').readFileSync('settings.json', 'utf8'));

class Environment extends Construct {
  constructor(scope, id, { name, masters = 1, hasToken = true, ...rest }) {
    super(scope, id);
    const cluster = new MultiMasterCluster(this, 'cluster', {
      name: name === null ? undefined : id,
      replicas: masters,
      distribution: new k.Kubeadm({
        kubernetesVersion: k.KubernetesVersion.of('1.36.3'),
        secrets: k.ClusterSecrets.fromDirectory(`secrets/${id}`),
        network: k.ClusterNetwork.flannel(),
      }),
      endpoint: new NodeLocalEndpoint({ port: 7445 }),
      login: { user: 'ops' },
      infrastructure: new YandexCloud({
        folderId: 'b1g4c2a3g6vkffp3qacq',
        os: m.MachineOs.debian({ release: '13' }),
        imageFamily: 'debian-13',
        network: { cidr: '10.10.0.0/16' },
        zones: ['ru-central1-a', 'ru-central1-d', 'ru-central1-e'],
        masters: { cores: 4, memory: 8 },
        workers: { count: 1, cores: 4, memory: 16 },
        sshClients: ['10.0.0.0/8'],
        apiClients: ['10.0.0.0/8'],
        parts: [
          new m.LoginUser({ name: 'ops', admin: true, sshAuthorizedKeys: [settings.sshKey] }),
          new m.SudoRules({ name: 'ops', rules: [{ user: 'ops', commands: 'ALL', noPassword: true }] }),
        ],
      }),
      ...rest,
    });
    const stringData = { token: SecretValue.fromFile(`secrets/${id}.token`) };
    const metadata = { name: 'token', namespace: 'default' };
    if (hasToken) new ApiObject(cluster, 'token', { apiVersion: 'v1', kind: 'Secret', metadata, stringData });
  }
}

const environments = Object.entries(settings.environments);
if (settings.ownApps) {
  for (const [id, props] of environments) {
    const app = new ClusterApp({
      outdir: settings.outdir ?? `dist/${id}`,
      kvorumOutdir: `out/${id}/kvorum.out`,
      terraformOutdir: `out/${id}/cdktf.out`,
      lock: `${id}.lock.json`,
    });
    new Environment(app, id, props);
    app.synth();
  }
} else {
  const app = new ClusterApp();
  for (const [id, props] of environments) new Environment(app, id, props);
  const stringData = { token: SecretValue.fromFile('secrets/shop.token') };
  new ApiObject(new Chart(app, 'shop'), 'token', { apiVersion: 'v1', kind: 'Secret', stringData });
  if (settings.sharesFolder) Findings.of(app).acknowledge('KV1509', 'each file is applied to its own cluster');
  app.synth();
}
