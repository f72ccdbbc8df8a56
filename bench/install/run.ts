// Compares the whole `kvorum apply`, from its synth to its backup and status, with a plain shell script, on new Debian
// hosts of the lab: npm run bench:install [ROUNDS]
// It needs root and python3. A round takes up to 15 minutes.
import { readFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join } from 'node:path';

import { link, write } from '../../test/lab/files';
import { Lab } from '../../test/lab/lab';
import { deployEcho, waitForTraffic } from '../../test/lab/traffic';

interface Side {
  readonly prepare: string;
  readonly install: string;
}

/** Seconds by the clock. */
interface Times {
  readonly install: number;
  readonly rerun: number;
}

const CHECKOUT = join(__dirname, '../..');
const HOSTS = { m1: 11, m2: 12, m3: 13, w1: 21 };
const NODES = Object.keys(HOSTS);
const RERUNS = 3;

const KVORUM = `node ${CHECKOUT}/build/cli/main.js`;

const lab = Lab.forSuite('bench');
const SIDES = {
  plain: {
    prepare: `node ${__dirname}/plain/cluster.cjs`,
    install: `${__dirname}/plain/form-cluster.sh kvorum.out/stock/hosts ${NODES.join(' ')}`,
  },
  kvorum: {
    prepare: `echo 'app: node ${__dirname}/cluster.cjs' > cdk8s.yaml`,
    install: `${KVORUM} apply --yes --accept-host-keys`,
  },
};

async function succeed(command: string): Promise<void> {
  const { releaseMirror, registryMirrors } = lab.servers;
  const env = { NODE_PATH: join(lab.folder, 'packages'), MIRRORS: JSON.stringify([releaseMirror, registryMirrors]) };
  const { code, stdout, stderr } = await lab.run(command, { cwd: lab.folder, env });
  if (code !== 0) throw new Error(`${command}: exit code ${code}\n${stdout}${stderr}`);
  console.error(stdout.trimEnd());
}

async function time(action: () => Promise<void>): Promise<number> {
  const begin = performance.now();
  await action();
  return (performance.now() - begin) / 1000;
}

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

async function measure(side: Side): Promise<Times> {
  await lab.up();
  link(join(lab.folder, 'packages/kvorum'), CHECKOUT);
  await succeed(`${KVORUM} secrets init secrets && ${side.prepare}`);
  await lab.addStockHosts(HOSTS);
  for (const host of lab.hosts) await host.exec('cloud-init status --wait');

  const install = await time(async () => {
    await succeed(side.install);
    const kubeconfig = join(lab.folder, 'admin.conf');
    const admin = readFileSync(join(lab.host('m1').disk, 'etc/kubernetes/admin.conf'), 'utf8');
    write(kubeconfig, admin.replace('api.stock.internal', '10.77.0.100'), 0o600);
    await deployEcho(lab, kubeconfig);
    await waitForTraffic(lab, kubeconfig, NODES);
  });
  const reruns: number[] = [];
  while (reruns.length < RERUNS) reruns.push(await time(() => succeed(side.install)));
  return { install, rerun: median(reruns) };
}

async function main(rounds: number): Promise<void> {
  console.log(`load average before the run: ${loadavg()[0]?.toFixed(1)}`);
  try {
    for (let round = 1; round <= rounds; round++) {
      const plain = await measure(SIDES.plain);
      const kvorum = await measure(SIDES.kvorum);
      for (const what of ['install', 'rerun'] as const) {
        const seconds = `${kvorum[what].toFixed(1)} s / ${plain[what].toFixed(1)} s`;
        console.log(`round ${round}, ${what}: ${(kvorum[what] / plain[what]).toFixed(2)} (${seconds})`);
      }
    }
  } finally {
    await lab.down();
  }
}

void main(Number(process.argv[2] ?? 1));
