// Compares status.sh with that of another version, on Debian hosts of the lab: npm run bench:status OTHER [ROUNDS].
// OTHER is the folder of the other version, built. It needs root, and some minutes to create the cluster.
import { resolve } from 'node:path';

import { compareCommands } from './compare-commands';

const [other = '', rounds = '7'] = process.argv.slice(2);

void compareCommands({
  rounds: Number(rounds),
  prepare: [
    'mkdir -p other/node_modules && cp -r *.js secrets other/',
    `ln -s '${resolve(other)}' other/node_modules/kvorum`,
    'cd other && node main.js',
  ].join(' && '),
  measured: 'kvorum.out/prod/runbooks/status.sh',
  baseline: 'other/kvorum.out/prod/runbooks/status.sh',
  hasOwnCores: true,
});
