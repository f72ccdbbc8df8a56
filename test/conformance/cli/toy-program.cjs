// A program whose steps only note that they ran. `wish.json` has what the tests edit.
const { readFileSync } = require('node:fs');
const { ApiObject, Chart, Helm, YamlOutputType } = require('cdk8s');
const { ClusterApp, ExistingHosts, Findings, MultiMasterCluster, SecretValue, SopsEncryption } = require('kvorum');

const wish = JSON.parse(readFileSync('wish.json', 'utf8'));
const { replicas = 1, size = 1, maps = { one: 'a' }, secret, manual = false, clusters = ['toy'] } = wish;

const script = (name) => ({ name: `${name}.sh`, text: () => `#!/bin/sh\nexec ./step ${name} "$@"\n` });
const step = (id, more) => ({ id, title: `Step ${id}`, where: 'workstation', run: ['./step', id], ...more });

const distribution = {
  name: 'toy',
  serves: [],
  bindDistribution({ chart }) {
    const object = (kind, name, more) =>
      new ApiObject(chart, name, { apiVersion: 'v1', kind, metadata: { name, namespace: 'default' }, ...more });
    for (const [name, value] of Object.entries(maps)) object('ConfigMap', name, { data: { value } });
    if (secret) object('Secret', 'word', { ...secret, stringData: { word: SecretValue.fromEnv('WORD') } });
    if (wish.secretMap) object('ConfigMap', 'greeting', { data: { value: SecretValue.fromEnv('WORD') } });
    if (wish.backup) object('Secret', 'backup', { stringData: { RESTIC_PASSWORD: SecretValue.fromEnv('RESTIC') } });
    if (wish.nodeKey) {
      const spec = { privateSSHKey: SecretValue.fromEnv('KEY') };
      object('SSHCredentials', 'nodes', { apiVersion: 'example.com/v1', spec });
    }
    if (wish.helm) {
      const shop = new Chart(chart, 'shop', { namespace: 'shop' });
      new ApiObject(shop, 'namespace', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } });
      for (const name of ['login', 'tls']) Findings.of(shop).acknowledge(`KV1111:Secret/shop/${name}`, 'it is new');
      new Helm(shop, 'store', { namespace: 'shop', helmFlags: ['--kube-version', '1.34.3'], ...wish.helm });
    }
    return {
      steps: [
        step('machines', {
          delivers: 'stack',
          needs: wish.needs,
          listMasters: wish.listMasters,
          check: ['./step', 'check'],
        }),
        ...(manual ? [step('cables', { run: undefined, once: true })] : []),
        step('create', {
          creates: true,
          once: true,
          until: { title: 'it is up', run: ['./step', 'is-up'] },
          ...(wish.boots && { run: undefined }),
        }),
        step('apply', { run: undefined, applies: [chart.node.path] }),
        ...(wish.tidies ? [step('tidy')] : []),
      ],
    };
  },
  describe: () => ({ fields: { 'terraform/toy size': { value: size, change: 'stops' }, ...wish.fields } }),
  operations: () => ['status', 'back-up', ...(wish.isScheduled ? ['run-scheduled-backup'] : [])].map(script),
  changePlans: ({ deployed }) =>
    deployed.masters === replicas
      ? []
      : [{ operation: 'scale-masters', hash: 'abc', files: () => [script('scale-masters')] }],
};

const digestKey = SecretValue.unsafePlainText('k'.repeat(32));
const { recipients, layout } = wish;
const app = new ClusterApp({
  yamlOutputType: YamlOutputType[layout],
  encryption: recipients && new SopsEncryption({ recipients, digestKey }),
});
const masters = Array.from({ length: replicas }, (_, i) => ({ name: `m${i}`, address: `192.0.2.${i + 1}` }));
if (wish.sharesFolder) Findings.of(app).acknowledge('KV1509', 'each file is applied to its own cluster');
for (const name of clusters) {
  const own = name === 'toy' ? masters : [{ name: 'other', address: '192.0.2.100' }];
  const infrastructure = new ExistingHosts({ masters: own });
  const manifestsFolder = wish.sharesFolder && '.';
  new MultiMasterCluster(app, name, { replicas, distribution, infrastructure, login: wish.login, manifestsFolder });
}
if (wish.hasOutsideChart) new ApiObject(new Chart(app, 'extras'), 'map', { apiVersion: 'v1', kind: 'ConfigMap' });
app.synth();
