// Compares `kvorum apply` with nothing to do against `kvorum plan` and status.sh, on Debian hosts of the lab:
// npm run bench:apply [ROUNDS [FOLDER]]. It needs root, and some minutes to create the cluster. With the operator's FOLDER
// of a paused test/deep/debian/killed-apply.test.ts, it uses that test's cluster instead.
import { compareCommands } from './compare-commands';

const [rounds = '7', folder] = process.argv.slice(2);

void compareCommands({
  suite: 'apply',
  folder,
  rounds: Number(rounds),
  measured: 'kvorum apply',
  baseline: 'kvorum plan && $out/runbooks/status.sh',
});
