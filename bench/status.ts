// Compares status.sh with that of another version, on Debian hosts of the lab: npm run bench:status OTHER [ROUNDS [FOLDER]].
// OTHER is the folder of the other version, built. It needs root, and some minutes to create the cluster. With the operator's
// FOLDER of a running test/deep/debian/workload-faults.test.ts, it uses that cluster instead.
import { resolve } from 'node:path';

import { compareCommands } from './compare-commands';

const [other = '', rounds = '7', folder] = process.argv.slice(2);

void compareCommands({
  suite: 'formed',
  folder,
  rounds: Number(rounds),
  prepare: [
    'rm -rf other && mkdir -p other/node_modules && cp -r main.cjs settings.json secrets other/',
    `ln -s '${resolve(other)}' other/node_modules/kvorum`,
    // An older version does not know newer options.
    `cd other && sed -i 's/"kubeadm":{[^}]*}/"kubeadm":{}/' settings.json && node main.cjs`,
  ].join(' && '),
  measured: '$out/runbooks/status.sh',
  baseline: 'other/$out/runbooks/status.sh',
  hasOwnCores: true,
});
