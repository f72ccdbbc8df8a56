// The program whose stored files are in `stored` of each release: scripts/record-stored.cjs ran it with that release, and the tests run it
// with today's library.
const { execFileSync } = require('node:child_process');
const { readFileSync } = require('node:fs');

exports.IDENTITY = '11111111-2222-3333-4444-555555555555';
exports.APPLIED = { time: '2026-12-21T10:00:00Z', commit: 'c0ffee', secretObjects: ['Secret/a/b', 'Secret/a/c'] };

/** Runs a function of stored-host.sh with the code of an installer, which keeps its records in `cwd`. */
exports.runOnHost = (kvorum, cwd, action) => {
  const app = kvorum.ClusterApp.forTesting();
  new kvorum.MachineConfig(app, 'host', { os: kvorum.MachineOs.debian({ release: '13' }), parts: [] });
  const { text } = app.render().find(({ path }) => path.endsWith('/install.sh'));
  const code = /^[^]*(?=\nmain\(\))/.exec(text)[0].replaceAll('/var/lib/kvorum', '.$&');
  const input = [code, readFileSync(`${__dirname}/stored-host.sh`), action].join('\n');
  return execFileSync('bash', ['-s'], { cwd, input, encoding: 'utf8' });
};

/**
 * @param kvorum The exports of `kvorum` and `kvorum/deckhouse`.
 * @param masters 3, or 1 for the change that waits for a runbook.
 */
exports.program = (kvorum, masters) => (app) => {
  const hosts = Array.from({ length: masters }, (_, i) => ({ name: `master-${i}`, address: `10.0.0.1${i}` }));
  const [first, ...others] = hosts;
  new kvorum.MultiMasterCluster(app, 'prod', {
    replicas: masters,
    distribution: new kvorum.Deckhouse({ release: kvorum.DeckhouseRelease.of('1.76') }),
    infrastructure: new kvorum.ExistingHosts({
      masters: [{ ...first, bootstrapped: true }, ...others],
      workers: [{ name: 'worker-0', address: '10.0.0.20' }],
      ssh: { user: 'ubuntu', privateKey: kvorum.SecretValue.fromEnv('SSH_KEY') },
    }),
  });
};
