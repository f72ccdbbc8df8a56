// `kvorum plan` of a program in which each cluster has ten hosts and one change: plan.cjs COUNT [program]
// With `program`, only the program is run, as the command runs it. Both start processes, so the clock counts.
const { spawnSync } = require('node:child_process');
const { mkdirSync, writeFileSync } = require('node:fs');
const { resolve } = require('node:path');

const [count, which] = process.argv.slice(2);
const build = resolve(__dirname, '../../build');
const program = (tier) => `
const { ClusterApp, ExistingHosts, MultiMasterCluster } = require(${JSON.stringify(build)});
const { Cni, Deckhouse } = require(${JSON.stringify(resolve(build, 'deckhouse'))});
const app = new ClusterApp();
for (let i = 0; i < ${Number(count)}; i++) {
  const hosts = (name, first, length) =>
    Array.from({ length }, (_, j) => ({ name: name + j, address: [10, i >> 8, i & 255, first + j].join('.') }));
  new MultiMasterCluster(app, 'cluster-' + i, {
    replicas: 3,
    runbooks: false,
    distribution: new Deckhouse({ cni: Cni.cilium() }),
    infrastructure: new ExistingHosts({
      masters: hosts('master-', 10, 3),
      workers: hosts('worker-', 20, 7),
      groups: { worker: { labels: { tier: '${tier}' } } },
    }),
  });
}
app.synth();
`;

function node(args, expected, env = {}) {
  const options = { encoding: 'utf8', env: { ...process.env, ...env }, maxBuffer: Infinity };
  const { status, stderr } = spawnSync(process.execPath, args, options);
  if (status !== expected) throw new Error(`${args.join(' ')} ended with ${status}:\n${stderr.slice(-2000)}`);
}

writeFileSync('cdk8s.yaml', 'app: node main.cjs\n');
writeFileSync('main.cjs', program('web'));
node(['main.cjs'], 0);
node([`${build}/cli/main.js`, 'accept', '--adopt'], 0);
writeFileSync('main.cjs', program('database'));
mkdirSync('planned');
const begin = performance.now();
if (which === 'program') node(['main.cjs'], 0, { KVORUM_PLAN_FOLDER: resolve('planned') });
else node([`${build}/cli/main.js`, 'plan'], 2);
process.stdout.write(`${JSON.stringify({ wall: performance.now() - begin })}\n`);
