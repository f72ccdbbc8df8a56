// A Deckhouse cluster that dhctl has created in Yandex Cloud. Its scripts only note that they ran.
const { readdirSync, existsSync, writeFileSync } = require('node:fs');

const { ClusterApp, Findings, MultiMasterCluster, SecretValue } = require('kvorum');
const { Deckhouse, DeckhouseRelease, DhctlYandexCloud } = require('kvorum/deckhouse');

const { replicas = 3, workers = 1, release = '1.78', logLevel, cloud } = require(`${process.cwd()}/wish.json`);

const instanceClass = { cores: 4, memory: 8192, imageID: 'fd80example0image000', platform: 'standard-v3' };
const app = new ClusterApp();
const cluster = new MultiMasterCluster(app, 'toy', {
  replicas,
  distribution: new Deckhouse({
    release: DeckhouseRelease.of(release),
    deckhouse: { logLevel, releaseChannel: 'Stable' },
  }),
  infrastructure: new DhctlYandexCloud({
    serviceAccountJSON: SecretValue.unsafePlainText('{"id":"a"}'),
    masters: { instanceClass },
    nodeGroups: [{ name: 'front-end', replicas: workers, instanceClass, zones: ['ru-central1-a'] }],
    migrated: false,
    ...cloud,
  }),
});
// dhctl does not run here.
for (const code of ['KV3742', 'KV3743']) Findings.of(cluster).acknowledge(code, 'the cluster exists');
app.synth();

const folder = 'kvorum.out/toy/runbooks';
for (const file of existsSync(folder) ? readdirSync(folder) : []) {
  if (file.endsWith('.sh')) writeFileSync(`${folder}/${file}`, `#!/bin/sh\nexec ./step ${file.slice(0, -3)}\n`);
}
