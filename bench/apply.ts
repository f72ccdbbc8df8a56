// Compares `kvorum apply` with nothing to do against `kvorum plan` and status.sh, on Debian hosts of the lab:
// npm run bench:apply [ROUNDS]. It needs root, and some minutes to create the cluster.
import { compareCommands } from './compare-commands';

const [rounds = '7'] = process.argv.slice(2);

void compareCommands({
  rounds: Number(rounds),
  measured: 'kvorum apply',
  baseline: 'kvorum plan && kvorum.out/prod/runbooks/status.sh',
});
