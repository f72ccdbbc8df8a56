/** The lab's command line: `test/lab/lab.sh`. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';

import { FAKE_CLOUD_JUDGES } from '../judges/fake-cloud/account';
import { CI_RELEASE } from '../judges/kubernetes/releases';
import type { Judge } from '../judges/shared';
import { missingOf } from '../judges/shared';
import { CloudLab, openLab } from './cloud/lab';
import { applyChange } from './cloud/machines';
import type { DebianRelease } from './debian';
import { SUITES } from './debian';
import { inNamespace } from './network';
import type { LabRelease } from './releases';
import { BINARIES, labJudges } from './releases';
import { checkTraffic, deployEcho, kubectl } from './traffic';

const USAGE = `usage: test/lab/lab.sh COMMAND. KVORUM_LAB names the lab; the default is "lab".

  up HOST=N...            boot stock Debian hosts at 10.77.0.N, in a new or a running lab
    --kubernetes VERSION  serve this release; can be repeated: ${Object.keys(BINARIES).join(', ')} (default ${CI_RELEASE})
    --debian RELEASE      ${Object.keys(SUITES).join(' or ')} (default 13)
    --user-data FILE      must create the user ops; @SSH_KEY@ becomes the lab's public key
  cloud                   start a new lab as an empty fake Yandex Cloud, in which Terraform creates the hosts
  resume                  boot a halted lab again, such as that of a failed journey
  run COMMAND...          run a command as the operator, with the lab's ssh and kubectl
  instances               list the machines of a cloud lab, with their addresses
  exec HOST COMMAND       run a shell command as root on a host's console
  traffic KUBECONFIG      check that Pods reach each other, a Service and DNS
  off HOST, on HOST       cut or restore a host's power
  destroy HOST            remove a host with its disk
  down                    remove the lab`;

const lab = openLab(process.env.KVORUM_LAB || 'lab');

const runAttached = (command: string, args: readonly string[], env = process.env): number =>
  spawnSync(command, args, { stdio: 'inherit', env }).status ?? 1;

function installMissing(judges: readonly Judge[]): void {
  const missing = judges.filter((name) => missingOf({ judges: [name] }) !== undefined);
  if (missing.length > 0 && runAttached(join(__dirname, '../../scripts/judges.sh'), missing) !== 0) {
    throw new Error(`cannot install ${missing.join(', ')}`);
  }
}

function requireCloud(): CloudLab {
  if (!(lab instanceof CloudLab)) throw new Error(`the lab "${lab.name}" is not a cloud lab`);
  return lab;
}

/** A cloud's operator gets none of the user's own variables, which may have real credentials. */
function operatorEnvironment(): NodeJS.ProcessEnv {
  if (!(lab instanceof CloudLab)) return { ...process.env, PATH: lab.path };
  return {
    ...lab.environment,
    TERM: process.env.TERM,
    HOME: lab.home,
    KUBECONFIG: join(lab.home, '.kvorum/prod.conf'),
  };
}

async function up(args: string[]): Promise<number> {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      kubernetes: { type: 'string', multiple: true, default: [CI_RELEASE] },
      debian: { type: 'string', default: '13' },
      'user-data': { type: 'string' },
    },
  });
  const isValid =
    values.kubernetes.every((release) => release in BINARIES) &&
    values.debian in SUITES &&
    positionals.every((host) => /^[^=]+=\d+$/.test(host));
  if (!isValid) throw new Error(USAGE);

  const releases = values.kubernetes as LabRelease[];
  installMissing(labJudges(releases));
  if (lab.network.exists) for (const release of releases) await lab.servers.publish(release);
  else await lab.up(releases);

  const file = values['user-data'];
  const key = readFileSync(lab.ssh.publicKey, 'utf8').trim();
  await lab.addStockHosts(
    Object.fromEntries(positionals.map((host) => host.split('=')).map(([name, number]) => [name, Number(number)])),
    {
      debian: values.debian as DebianRelease,
      userData: file === undefined ? undefined : readFileSync(file, 'utf8').replaceAll('@SSH_KEY@', key),
    },
  );
  return 0;
}

async function traffic(kubeconfig: string): Promise<number> {
  const nodes = await kubectl(lab, kubeconfig, "get nodes --output 'jsonpath={.items[*].metadata.name}'");
  await deployEcho(lab, kubeconfig);
  const { succeeded, failed } = await checkTraffic(lab, kubeconfig, nodes.split(' '));
  for (const request of failed) console.log(`failed: ${request}`);
  console.log(`${succeeded.length} requests succeeded, ${failed.length} failed`);
  return failed.length === 0 ? 0 : 1;
}

async function main([command, ...args]: string[]): Promise<number> {
  const [first = '', ...rest] = args;
  const findHost = () => {
    const host = lab.hosts.find(({ name }) => name === first);
    if (host === undefined) throw new Error(`the lab "${lab.name}" has no host "${first}"`);
    return host;
  };
  switch (command) {
    case 'up':
      return up(args);
    case 'cloud':
      installMissing([...labJudges(), ...FAKE_CLOUD_JUDGES]);
      await new CloudLab(lab.name).up();
      return 0;
    case 'resume':
      await lab.resume();
      return 0;
    case 'run':
      return runAttached('ip', inNamespace(lab.network.operatorNamespace, ...args), operatorEnvironment());
    case 'instances':
      console.table(requireCloud().cloud.world.instances, [
        'hostname',
        'id',
        'status',
        'privateAddress',
        'publicAddress',
      ]);
      return 0;
    // The fake cloud runs this after each change.
    case 'cloud-changed':
      await applyChange(requireCloud(), { verb: first, kind: rest[0]!, id: rest[1]! });
      return 0;
    case 'exec':
      return runAttached('sh', findHost().consoleArguments(rest.join(' ')));
    case 'traffic':
      return traffic(resolve(first));
    case 'off':
      await findHost().powerOff();
      return 0;
    case 'on':
      await findHost().powerOn();
      return 0;
    case 'destroy':
      await lab.ssh.forgetKey(findHost());
      await findHost().destroy();
      return 0;
    case 'down':
      await lab.down();
      return 0;
    default:
      throw new Error(USAGE);
  }
}

main(process.argv.slice(2)).then(
  (code) => (process.exitCode = code),
  (error: Error) => {
    console.error(error.message);
    process.exitCode = 1;
  },
);
