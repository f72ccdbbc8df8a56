/** `dhctl/bootstrap.sh`, with stand-ins for docker, dhctl, ssh and kubectl. */
import { execFileSync, spawn } from 'node:child_process';
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';

import { Yaml } from 'cdk8s';
import { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import type { IInfrastructure, SshAccess } from 'kvorum';
import { Cni, Deckhouse, DeckhouseRelease, DhctlCloud, DhctlYandexCloud, ModuleConfig } from 'kvorum/deckhouse';
import type { DeckhouseProps, DhctlYandexCloudProps } from 'kvorum/deckhouse';
import { loginFileOf } from 'kvorum/operations';

import { InstallerContainer } from '../../judges/deckhouse/installer-container';
import type { Outcome } from '../../judges/run';
import { run, until } from '../../judges/run';
import { skipWithout } from '../../judges/shared';
import { freshFolder, modeOf, textsBelow } from '../../support/folders';
import { CLOUDS } from '../clouds';
import { base64, PEM } from '../keys';
import { NODES, PROVIDER } from '../migrated-objects';
import { asRunning } from '../running';

skipWithout({ linux: true, judges: ['ssh'] });

const imageOf = (release: string): string =>
  `registry.deckhouse.io/deckhouse/ce/install:v${DeckhouseRelease.of(release).patchVersion}`;
const IMAGE = imageOf('1.76');
const TOOLS =
  'base64 bash cat cksum cut dirname env grep head id ln mkdir mktemp mv rm script sed sleep sort ssh-keygen tail tee touch';
const SSH = `#!/bin/bash
if [[ " $* " != *' -G '* ]]; then
  printf 'Welcome\\n--- kvorum ---\\n'
  case $* in
    '-v '*' ssh://'*) echo "debug1: Server accepts key: any ED25519 $(ssh-keygen -lf "$HOME/../jump-key" | cut -d ' ' -f 2)" >&2 ;;
    *'bash -s') cat > /dev/null && printf 'hostname master-0\\nroot\\n' && cat "$HOME/../facts" ;;
    *'sh -s; fi')
      case $(cat) in
        *readyReplicas*) cat "$HOME/../ready-replicas" ;;
        *edition*) cat "$HOME/../running-release" ;;
        *metadata.uid*) cat "$HOME/../master-identity" ;;
      esac ;;
    *) cat "$HOME/../master-says" ;;
  esac
  exit
fi
if [ "\${*: -1}" = gate ]; then printf 'hostname 198.51.100.7\\nuser guard\\nport 2200\\n' && exit; fi
if [ "$1" = -l ]; then echo "user $2"; else echo "user $(id -un)"; fi
if [ "$3" = -J ]; then echo "proxyjump $4"; fi
printf 'port 22\\nidentityfile ~/.ssh/missing\\nidentityfile ~/.ssh/first\\nidentityfile ~/.ssh/second\\n'
`;
const KUBECTL = `#!/bin/bash
case $* in
  *readyReplicas*) cat "$HOME/../ready-replicas" ;;
  *metadata.uid*) cat "$HOME/../kubectl-identity" ;;
  *InternalIP*) echo 192.0.2.50 ;;
  *ExternalIP*) echo 198.51.100.50 ;;
  *) grep -qx "$4" "$HOME/../nodes" ;;
esac
`;
/** Programs that make the stand-in for dhctl end in another way. */
const INTERRUPT = '#!/bin/bash\nkill -TERM $PPID';
const KILL = '#!/bin/bash\nkill -KILL $PPID';
const KEY: SshAccess = { user: 'ubuntu', privateKey: SecretValue.unsafePlainText(PEM) };
const AS_OPS = { KVORUM_SSH: 'ssh -l ops' };

const folder = freshFolder();
const path = (name: string): string => join(folder(), name);
let docker: InstallerContainer;

beforeEach(() => {
  docker = new InstallerContainer(folder(), IMAGE);
  // Nothing else is on the PATH, so the script cannot reach a real docker, ssh or kubectl.
  for (const tool of execFileSync('bash', ['-c', `type -P ${TOOLS}`], { encoding: 'utf8' }).match(/.+/g)!) {
    symlinkSync(tool, join(docker.programs, tool.split('/').at(-1)!));
  }
  docker.write('programs/ssh', SSH);
  docker.write('programs/ssh-add', '#!/bin/bash\ncat "$SSH_AUTH_SOCK"');
  docker.write('programs/kubectl', KUBECTL);
  mkdirSync(path('home/.ssh'), { recursive: true });
});

const hosts = (ssh?: SshAccess): IInfrastructure =>
  new ExistingHosts({ masters: [{ name: 'master-0', address: '192.0.2.10' }], ...(ssh && { ssh }) });

function synth(
  infrastructure = hosts(KEY),
  props: DeckhouseProps = {},
  project = '',
  extend?: (cluster: MultiMasterCluster) => void,
): MultiMasterCluster {
  const app = new ClusterApp({ outdir: path(`${project}dist`), kvorumOutdir: path(`${project}out`), lock: false });
  const distribution = new Deckhouse({ release: DeckhouseRelease.V1_76, cni: Cni.cilium(), ...props });
  const cluster = asRunning(
    new MultiMasterCluster(app, 'prod', { replicas: 1, distribution, infrastructure, runbooks: false }),
  );
  extend?.(cluster);
  app.synth();
  return cluster;
}

/** Returns the public key. */
function createKey(name: string, passphrase = ''): string {
  execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', passphrase, '-f', path(`home/.ssh/${name}`)]);
  return readFileSync(path(`home/.ssh/${name}.pub`), 'utf8').trim();
}

function synthInCloud(): void {
  createKey('first');
  synth(new DhctlCloud({ configuration: { ...CLOUDS.aws, sshPublicKey: createKey('second') } }));
}

const bootstrap = (env: Readonly<Record<string, string>> = {}, ...args: readonly string[]): Promise<Outcome> =>
  run(path('out/prod/dhctl/bootstrap.sh'), args, { env: { PATH: docker.programs, HOME: path('home'), ...env } });
/** Types each answer once its prompt has appeared. */
function onTerminal(option: string, answers: readonly string[], env = {}): Promise<Pick<Outcome, 'code' | 'stdout'>> {
  const child = spawn(join(docker.programs, 'script'), ['-qec', `out/prod/dhctl/bootstrap.sh ${option}`, '/dev/null'], {
    env: { PATH: docker.programs, HOME: path('home'), SHELL: '/bin/sh', ...env },
    cwd: folder(),
  });
  let stdout = '';
  let typed = 0;
  child.stdout.on('data', (text: Buffer) => {
    stdout += text.toString();
    const prompts = stdout.match(/(to continue|\[y\/n\]): /g) ?? [];
    if (prompts.length > typed) child.stdin.write(`${answers[typed++] ?? ''}\n`);
  });
  return new Promise((resolve) => child.on('close', (code) => resolve({ code, stdout })));
}
const abortOnTerminal = (answer: string) => onTerminal('--abort', [answer]);
/** The patch release of each container that has run. */
const releasesRun = () => docker.lines('calls').flatMap((call) => /^docker run .*install:v(\S+)/.exec(call)?.[1] ?? []);
const failure = (message: string): object => ({ code: 1, stderr: expect.stringContaining(message) as unknown });
const SUCCESS = { code: 0, stderr: '' };

describe('the container', () => {
  it.each(['docker', 'podman'])('runs dhctl with %s, and keeps its state in a private folder', async (program) => {
    renameSync(path('programs/docker'), path(`programs/${program}`));
    synth();
    expect(await bootstrap()).toMatchObject(SUCCESS);
    expect(docker.lines('deeds')).toEqual(['create ubuntu@192.0.2.10 with connection.yml']);
    expect([modeOf(path('home/.kvorum/dhctl/prod-192.0.2.10')), existsSync(path('container'))]).toEqual([
      '0700',
      false,
    ]);
  });

  it('is not started by --check', async () => {
    synth();
    expect(await bootstrap({}, '--check')).toEqual({ ...SUCCESS, stdout: '' });
    expect([docker.lines('calls'), existsSync(path('home/.kvorum'))]).toEqual([['docker info'], false]);
  });

  it('has another image if the operator names one', async () => {
    const other = imageOf('1.76.4');
    docker.write('image', other);
    synth();
    expect(await bootstrap()).toMatchObject(failure(`cannot pull ${IMAGE}`));
    expect(await bootstrap({ KVORUM_INSTALLER_IMAGE: other })).toMatchObject(SUCCESS);
  });

  it("gets the proxy and dhctl's variables, and their values are in no argument", async () => {
    docker.write('install', '#!/bin/bash\necho "$HTTPS_PROXY $DHCTL_CLI_DEBUG $OTHER"');
    synth();
    const { stdout } = await bootstrap({ HTTPS_PROXY: 'http://me:hunter2@proxy', DHCTL_CLI_DEBUG: 'yes', OTHER: 'x' });
    expect(stdout).toContain('\nhttp://me:hunter2@proxy yes \n');
    expect(docker.lines('calls').join()).not.toContain('hunter2');
  });
});

describe('the check', () => {
  it('reports all problems together', async () => {
    rmSync(path('programs/docker'));
    synth(hosts({ user: 'ubuntu', sudoPassword: SecretValue.unsafePlainText('word') }), {
      release: DeckhouseRelease.V1_75,
    });
    const { code, stderr } = await bootstrap({}, '--check');
    expect([code, ...stderr.match(/(?<=^bootstrap.sh: ).{24}/gm)!]).toEqual([
      1,
      'docker or podman is not ',
      'no SSH key was found. Se',
      'dhctl before 1.76 asks f',
    ]);
  });

  it('rejects a daemon that does not answer, a preview, and an unknown option', async () => {
    synth();
    docker.write('no-daemon', '');
    writeFileSync(path('out/prod/dhctl/connection.yml'), `key: ${SecretValue.fromEnv('KEY').placeholder}`);
    expect((await bootstrap()).stderr).toMatch(/this is a preview[^]*docker does not answer/);
    expect(await bootstrap({}, '--force')).toMatchObject(failure('--force is not an option'));
  });
});

describe('the registry', () => {
  const imagesRepo = 'registry.example.com:5000/deckhouse/ee';
  const password = SecretValue.unsafePlainText('hunter:2');
  const dockerConfig = (entry: object): DeckhouseProps => {
    const config = base64(JSON.stringify({ auths: { other: {}, 'registry.example.com:5000': entry } }));
    return { init: { deckhouse: { imagesRepo, registryDockerCfg: SecretValue.unsafePlainText(config) } } };
  };
  beforeEach(() => docker.write('image', `${imagesRepo}/install:v1.76.0`));

  it.each<[string, DeckhouseProps, string]>([
    ['a license', { deckhouse: { registry: { unmanaged: { imagesRepo, license: password } } } }, 'license-token'],
    ['a user', { deckhouse: { registry: { mode: 'Direct', direct: { imagesRepo, username: 'me', password } } } }, 'me'],
    ['auth of a Docker config', dockerConfig({ auth: base64('me:hunter:2') }), 'me'],
    ['a user of a Docker config', dockerConfig({ username: 'me', password: 'hunter:2' }), 'me'],
  ])('is logged in to with %s, which is not stored', async (_, props, user) => {
    docker.write('login', `${user}:hunter:2`);
    synth(hosts(KEY), props);
    const { code, stdout, stderr } = await bootstrap();
    expect([code, modeOf(path('out/prod/dhctl/registry-login'))]).toEqual([0, '0600']);
    const script = readFileSync(path('out/prod/dhctl/bootstrap.sh'), 'utf8');
    expect([stdout, stderr, script, ...docker.lines('calls')].join()).not.toContain('hunter');
    const [, config] = /--config (\S+) pull/.exec(docker.lines('calls').join('\n'))!;
    expect(existsSync(config!)).toBe(false);
  });

  it("keeps the operator's login if that works, and reports credentials that do not", async () => {
    docker.write('login', 'me:other');
    synth(hosts(KEY), dockerConfig({ auth: base64('me:hunter:2') }));
    expect(await bootstrap()).toMatchObject(failure('with the credentials of the program'));
    docker.write(
      'own-config.json',
      JSON.stringify({ auths: { 'registry.example.com:5000': { auth: base64('me:other') } } }),
    );
    expect(await bootstrap()).toMatchObject(SUCCESS);
  });

  it('has no login file without credentials', () => {
    synth();
    expect(existsSync(path('out/prod/dhctl/registry-login'))).toBe(false);
  });
});

describe('without connection.yml', () => {
  it('the step is left to a person if no master is meant for dhctl', () => {
    const [step] = synth(
      new ExistingHosts({ masters: [{ name: 'master-0', address: '192.0.2.10', bootstrapped: false }], ssh: KEY }),
    ).steps;
    expect([step?.creates, step?.run, existsSync(path('out/prod/dhctl/bootstrap.sh'))]).toEqual([
      true,
      undefined,
      false,
    ]);
  });

  it('dhctl logs in as ssh would', async () => {
    createKey('first');
    synth(hosts());
    expect(await bootstrap({ KVORUM_SSH: 'ssh -l ops -J me@[198.51.100.1]:2222' })).toMatchObject(SUCCESS);
    expect(docker.lines('deeds')).toEqual(['create ops@192.0.2.10 with first']);
    expect(docker.lines('calls').join()).toContain('-host=198.51.100.1 --ssh-bastion-port=2222 --ssh-bastion-user=me');
  });

  it("dhctl gets the program's login", async () => {
    createKey('first');
    synth(hosts());
    docker.write(
      'out/prod/login.txt',
      loginFileOf({ user: 'ops', keyFile: '~/.ssh/first', jumpHost: 'me@gate' }).text(),
    );
    expect(await bootstrap()).toMatchObject(SUCCESS);
    expect(docker.lines('deeds')).toEqual(['create ops@192.0.2.10 with first']);
    // `gate` is an alias in the SSH configuration.
    expect(docker.lines('calls').join()).toContain('-host=198.51.100.7 --ssh-bastion-port=2200 --ssh-bastion-user=me');
  });

  it.each([
    ['the same key', 'first', 'first'],
    ['another key', 'second', 'first second'],
  ])('dhctl gets only the keys that it needs, if the jump host accepts %s', async (_, accepted, passed) => {
    const keys = { first: createKey('first'), second: createKey('second') };
    docker.write('jump-key', keys[accepted as 'first']);
    synth(hosts());
    expect(await bootstrap({ KVORUM_SSH: 'ssh -l ops -J me@gate' })).toMatchObject(SUCCESS);
    expect(docker.lines('deeds')).toEqual([`create ops@192.0.2.10 with ${passed}`]);
  });

  it('several jump hosts are rejected', async () => {
    createKey('first');
    synth(hosts());
    expect(await bootstrap({ KVORUM_SSH: 'ssh -l ops -J one,two' })).toMatchObject(failure('only one jump host'));
  });

  it.each(['1.76', '1.77'])('a key with a passphrase has to be in the agent, on %s', async (release) => {
    docker.write('agent', createKey('first', 'passphrase'));
    docker.write('image', imageOf(release));
    synth(hosts(), { release: DeckhouseRelease.of(release) });
    expect(await bootstrap(AS_OPS)).toMatchObject(failure('run ssh-add'));
    expect(await bootstrap({ ...AS_OPS, SSH_AUTH_SOCK: path('agent') })).toMatchObject(SUCCESS);
    expect(docker.lines('deeds')).toEqual(['create ops@192.0.2.10 with agent']);
  });
});

describe('with connection.yml', () => {
  const PASSWORD = { ...KEY, sudoPassword: SecretValue.unsafePlainText('word') };
  const masters = [{ name: 'master-0', address: '192.0.2.10' }];

  it.each<[string, () => IInfrastructure, string, string]>([
    ['no other login is named', () => hosts(KEY), '', 'ubuntu@192.0.2.10 with connection.yml'],
    ['the scripts have a login', () => hosts(KEY), 'ssh -l ops', 'ops@192.0.2.10 with first'],
    ['sudo needs a password', () => hosts(PASSWORD), 'ssh -l ops', 'ubuntu@192.0.2.10 with connection.yml'],
    [
      'the installer has its own login',
      () => new ExistingHosts({ masters, installerSsh: KEY }),
      'ssh -l ops',
      'ubuntu@192.0.2.10 with connection.yml',
    ],
    ['there is a jump host', () => hosts(PASSWORD), 'ssh -l ops -J gate', 'ops@192.0.2.10 with first'],
  ])('dhctl gets the right login if %s', async (_, infrastructure, KVORUM_SSH, login) => {
    createKey('first');
    synth(infrastructure());
    expect(await bootstrap({ KVORUM_SSH })).toMatchObject(SUCCESS);
    expect(docker.lines('deeds')).toEqual([`create ${login}`]);
  });

  it('dhctl gets that file if it cannot use the key of the scripts', async () => {
    synth();
    expect(await bootstrap(AS_OPS)).toMatchObject(SUCCESS);
    expect(docker.lines('deeds')).toEqual(['create ubuntu@192.0.2.10 with connection.yml']);
  });
});

it('shows the errors of dhctl 1.77, and names the way to abort', async () => {
  docker.write('image', imageOf('1.77'));
  docker.write('install', '#!/bin/bash\nexit 1');
  synth(hosts(KEY), { release: DeckhouseRelease.V1_77 });
  const { stdout, stderr } = await bootstrap();
  expect(stdout).toContain('dhctl: the installation has failed');
  expect(stderr).toContain('bootstrap.sh --abort` (dhctl bootstrap-phase abort)');
});

describe('modules that need other objects', () => {
  const release = DeckhouseRelease.of('1.77.0');
  beforeEach(() => docker.write('image', imageOf('1.77.0')));

  describe.each([
    ['sds-local-volume', {}],
    ['console', { updatePolicy: 'slow' }],
    ['console', { source: 'own' }],
  ])('%s with %j', (name, fields) => {
    const module = { metadata: { name }, spec: { enabled: true, ...fields } };

    it('stops dhctl if it comes too early', async () => {
      synth(hosts(KEY), { release });
      appendFileSync(path('out/prod/dhctl/config.yml'), `---\n${Yaml.stringify({ kind: 'ModuleConfig', ...module })}`);
      expect((await bootstrap()).stdout).toContain(`the module ${name} needs`);
    });

    it('does not stop the installation of a program', async () => {
      synth(hosts(KEY), { release }, '', (cluster) => {
        new ModuleConfig(cluster, 'first', { metadata: { name: 'sds-node-configurator' }, spec: { enabled: true } });
        new ModuleConfig(cluster, 'second', module);
      });
      expect(await bootstrap()).toMatchObject(SUCCESS);
    });
  });
});

/** One process cannot write two apps to the same folder, so the output is copied there. */
function useRelease(release: string): void {
  docker.write('image', imageOf(release));
  synth(hosts(KEY), { release: DeckhouseRelease.of(release) }, `${release}/`);
  cpSync(path(`${release}/out`), path('out'), { recursive: true });
}

async function interrupt(release: string): Promise<void> {
  useRelease(release);
  docker.write('install', INTERRUPT);
  expect(await bootstrap()).toMatchObject(failure('dhctl was interrupted'));
  rmSync(path('install'));
}

describe('an interrupted installation whose program now names another release', () => {
  const RECORD = 'home/.kvorum/dhctl/prod-192.0.2.10/image';
  async function change(from: string, to: string): Promise<void> {
    await interrupt(from);
    useRelease(to);
  }

  it.each([
    ['its record, and the flags of that dhctl', '1.76.4', ['container']],
    ['the container of version 0.4.0', '1.77.4', [RECORD]],
    ['the default of version 0.4.0', '1.77.0', [RECORD, 'container']],
  ])('continues with the image of %s', async (_, first, missing) => {
    await change(first, '1.77.9');
    for (const name of missing) rmSync(path(name), { recursive: true });
    expect(await bootstrap()).toMatchObject(SUCCESS);
    expect(releasesRun()).toEqual([first, first]);
  });

  it('is aborted with its image, and starts over with the new one', async () => {
    await change('1.77.4', '1.77.9');
    await abortOnTerminal('y');
    expect(await bootstrap()).toMatchObject(SUCCESS);
    expect(releasesRun()).toEqual(['1.77.4', '1.77.4', '1.77.9']);
  });

  it('takes the new image if dhctl had not begun', async () => {
    await change('1.77.4', '1.77.9');
    rmSync(path('home/.kvorum/dhctl/prod-192.0.2.10/cache/3f9a1c77/uuid'));
    await bootstrap();
    expect(releasesRun()).toEqual(['1.77.4', '1.77.9']);
  });

  it("takes the operator's image, with a warning", async () => {
    await change('1.77.4', '1.77.9');
    expect((await bootstrap({ KVORUM_INSTALLER_IMAGE: imageOf('1.77.9') })).stderr).toMatch(/^warning: .*v1.77.4/);
    expect(releasesRun()).toEqual(['1.77.4', '1.77.9']);
  });
});

describe('--destroy', () => {
  const JUMP = { KVORUM_SSH: 'ssh -l ops -J gate' };
  const destroy = (env = {}, answers = ['prod', 'y']) =>
    onTerminal('--destroy', answers, { KVORUM_IDENTITY: 'ours', ...env });
  const ended = (code: number, text: string) => ({ code, stdout: expect.stringContaining(text) });
  function runRelease(release: string, edition = 'CE'): void {
    docker.write('running-release', `v${release} ${edition}`);
    docker.write('master-identity', 'ours');
    docker.write('image', imageOf(release).replace('/ce/', `/${edition.toLowerCase()}/`));
  }

  it('runs the installer of the running release through the jump host, and continues without the cluster', async () => {
    synthInCloud();
    cpSync(path('home/.ssh/first.pub'), path('jump-key'));
    await bootstrap(JUMP);
    runRelease('1.77.5', 'EE');
    docker.write('kubectl-identity', 'ours');
    docker.write('destroy', INTERRUPT);
    expect(await destroy(JUMP)).toEqual(ended(1, 'has not finished deleting'));
    for (const name of ['destroy', 'running-release', 'master-identity', 'kubectl-identity']) rmSync(path(name));
    expect(await destroy(JUMP)).toEqual(ended(0, 'prod is destroyed'));
    expect(docker.lines('calls').join('\n')).toMatch(/ee\/install:v1.77.5 dhctl destroy .*-bastion-host=198.51.100.7/);
    docker.write('image', IMAGE);
    expect(await bootstrap(JUMP)).toMatchObject(SUCCESS);
    expect(docker.lines('deeds').slice(1)).toEqual([
      'destroy ops@192.0.2.50 with second first',
      'continue ops@192.0.2.50',
      'create ops@prod with second first',
    ]);
  });

  it.each([
    ['ours', '198.51.100.50'],
    ['theirs', '192.0.2.10'],
  ])('takes the address from kubectl only if that leads to the cluster: %s', async (identity, address) => {
    synthInCloud();
    await bootstrap(AS_OPS);
    runRelease('1.77.5');
    docker.write('kubectl-identity', identity);
    await destroy(AS_OPS);
    expect(docker.lines('deeds').at(-1)).toBe(`destroy ops@${address} with second`);
  });

  it.each([
    ['remains', ended(1, 'may still run its Pods'), 2],
    ['', ended(1, '192.0.2.21, which does not answer'), 2],
    ['wiped', ended(0, 'prod is destroyed'), 0],
  ])('names a worker that joined by script, before the prompt and at the end: "%s"', async (state, outcome, times) => {
    synth(
      new ExistingHosts({
        masters: [{ name: 'master-0', address: '192.0.2.10' }],
        workers: [
          { name: 'worker-0', address: '192.0.2.20' },
          { name: 'edge-0', address: '192.0.2.21', group: 'edge' },
        ],
        groups: { edge: { joinBy: 'script' } },
        ssh: KEY,
      }),
    );
    runRelease('1.77.5');
    docker.write('master-says', state);
    const result = await destroy();
    expect(result).toEqual(outcome);
    expect(result.stdout.match(/192\.0\.2\.2\d/g) ?? []).toEqual(Array(times).fill('192.0.2.21'));
  });

  it('deletes nothing without a terminal, a version, the name, a yes, or the right cluster', async () => {
    synth();
    expect(await bootstrap({}, '--destroy')).toMatchObject(failure('--destroy needs a terminal'));
    expect(await destroy()).toEqual(ended(1, 'cannot read the running Deckhouse version'));
    runRelease('1.77.5');
    expect(await destroy({}, ['y', 'y'])).toEqual(ended(1, 'that is not its name'));
    expect(await destroy({}, ['prod', 'n'])).toEqual(ended(1, 'dhctl: cancelled'));
    docker.write('master-identity', 'theirs');
    expect(await destroy()).toEqual(ended(1, 'belongs to another cluster'));
    expect(docker.lines('deeds')).toEqual([]);
  });

  it.each([
    ['1.77.2', JUMP, true],
    ['1.77.2', AS_OPS, false],
    ['1.77.3', JUMP, false],
  ])("warns on static hosts if dhctl may lose the jump host's key: %s, %j", async (release, env, isWarned) => {
    createKey('first');
    synth();
    runRelease(release);
    const { code, stdout } = await destroy(env);
    expect([code, stdout.includes('warning: ')]).toEqual([0, isWarned]);
    expect(docker.lines('deeds')).toEqual(['destroy ops@192.0.2.10 with first']);
  });
});

describe('--abort', () => {
  beforeEach(() => void synth());

  it("deletes an unfinished installation if the operator agrees to dhctl's prompt", async () => {
    docker.write('install', INTERRUPT);
    await bootstrap();
    expect(await bootstrap({}, '--abort')).toMatchObject(failure('--abort needs a terminal'));
    expect((await abortOnTerminal('n')).stdout).toMatch(/dhctl: cancelled[^]*has not finished deleting/);
    expect((await abortOnTerminal('y')).stdout).toContain('The installation is aborted');
    rmSync(path('install'));
    expect(await bootstrap()).toMatchObject(SUCCESS);
    expect(docker.lines('deeds').map((deed) => deed.split(' ')[0])).toEqual(['create', 'abort', 'create']);
  });

  it.each([
    ['1.77.2', 'remains', 1, /still has .*cleanup_static_node/],
    ['1.77.2', '', 0, /warning: cannot check that dhctl has cleaned/],
    ['1.77.2', 'wiped', 0, /: y\s+The installation is aborted/],
    ['1.77.3', '', 0, /: y\s+The installation is aborted/],
  ])('checks the master after a dhctl that may not have cleaned it: %s, %p', async (release, answer, code, text) => {
    await interrupt(release);
    docker.write('master-says', answer);
    expect(await abortOnTerminal('y')).toEqual({ code, stdout: expect.stringMatching(text) });
  });

  it('leaves a finished cluster alone', async () => {
    expect(await bootstrap({}, '--abort')).toMatchObject(failure('there is nothing to abort'));
    await bootstrap();
    expect((await abortOnTerminal('y')).stdout).toContain('only "dhctl destroy" can delete the cluster');
    expect(docker.lines('deeds')).toHaveLength(1);
  });
});

describe('the state of version 0.3.0', () => {
  function keepState(name: string, ...files: readonly string[]): void {
    mkdirSync(path(`home/.kvorum/dhctl/${name}/cache/3f9a1c77`), { recursive: true });
    for (const file of files) docker.write(`home/.kvorum/dhctl/${name}/${file}`, '');
  }
  const CREATED = { code: 0, stdout: expect.stringContaining('has already created this cluster') as unknown };

  it('is continued, although a killed dhctl has left its lock', async () => {
    synth();
    docker.write('image', imageOf('1.76.0'));
    keepState('prod-192.0.2.10', 'cache/3f9a1c77/uuid', 'cache/.dhctl-tmp-dir.lock');
    expect(await bootstrap()).toMatchObject(SUCCESS);
    expect(docker.lines('deeds')).toEqual(['continue']);
  });

  it.each([
    ['interrupted', ['cache/3f9a1c77/uuid', 'cache/.dhctl-tmp-dir.lock']],
    ['finished', ['finished']],
  ])('is not changed by --check: %s', async (_, files) => {
    synth();
    keepState('prod-192.0.2.10', ...files);
    docker.write('ready-replicas', '1');
    docker.write('master-says', '');
    const before = textsBelow(path('home'));
    expect(await bootstrap({}, '--check')).toMatchObject(SUCCESS);
    expect(textsBelow(path('home'))).toEqual(before);
  });

  it("is not assumed for today's state, whose dhctl has exited with 0 before it began", async () => {
    await interrupt('1.76.4');
    for (const name of ['image', 'cache/3f9a1c77/uuid']) rmSync(path(`home/.kvorum/dhctl/prod-192.0.2.10/${name}`));
    expect(await bootstrap()).toMatchObject(SUCCESS);
    expect(releasesRun()).toEqual(['1.76.4', '1.76.4']);
  });

  it("is finished if it has dhctl's tombstone", async () => {
    synth();
    keepState('prod-192.0.2.10', 'finished', 'cache/3f9a1c77/.tombstone');
    docker.write('master-says', '');
    expect(await bootstrap()).toMatchObject(CREATED);
  });

  it('without the tombstone is finished only if Deckhouse runs, and dhctl is not started again', async () => {
    synth();
    keepState('prod-192.0.2.10', 'finished');
    docker.write('master-says', 'wiped\n');
    for (const args of [['--check'], []]) {
      expect((await bootstrap({}, ...args)).stderr).toMatch(/no proof[^]*cleanup_static_node[^]*remove \S+prod-192/);
    }
    docker.write('master-says', '');
    docker.write('ready-replicas', '1');
    expect(await bootstrap()).toMatchObject(CREATED);
    rmSync(path('ready-replicas'));
    expect(await bootstrap()).toMatchObject(CREATED);
    expect(docker.lines('deeds')).toEqual([]);
  });

  it.each([
    ['0', failure('no proof'), []],
    ['1', SUCCESS, ['create ops@prod with second']],
  ])('is lost only if its dhctl has exited with 0, and has left nothing: %s', async (code, outcome, deeds) => {
    synthInCloud();
    keepState('prod-prod-master-0');
    mkdirSync(path('container'));
    docker.write('container/name', 'kvorum-dhctl-prod-prod-master-0');
    docker.write('container/status', 'exited');
    docker.write('container/code', code);
    expect(await bootstrap(AS_OPS)).toMatchObject(outcome);
    expect(docker.lines('deeds')).toEqual(deeds);
  });

  it('in a cloud, is checked with kubectl, and the cleanup names the machines', async () => {
    synthInCloud();
    keepState('prod-prod-master-0', 'finished');
    // The context leads to another Deckhouse cluster.
    docker.write('ready-replicas', '3');
    expect(await bootstrap(AS_OPS)).toMatchObject(failure('networks whose names start with prod'));
    docker.write('nodes', 'prod-master-0\n');
    expect(await bootstrap(AS_OPS)).toMatchObject(CREATED);
    expect(docker.lines('deeds')).toEqual([]);
  });
});

describe('a second run', () => {
  beforeEach(() => void synth());

  it('continues after a failure, and does nothing after a success', async () => {
    docker.write('install', '#!/bin/bash\nexit 1');
    expect(await bootstrap()).toMatchObject(failure('dhctl has failed'));
    rmSync(path('install'));
    expect(await bootstrap()).toMatchObject(SUCCESS);
    docker.write('master-says', 'Welcome\n');
    expect((await bootstrap()).stdout).toContain('dhctl has already created this cluster');
    expect(docker.lines('deeds').slice(1)).toEqual(['continue']);
  });

  it.each([
    ['a signal, on which dhctl exits with 0', INTERRUPT, 'dhctl was interrupted'],
    ['a kill, which leaves the lock of dhctl', KILL, 'dhctl has failed'],
  ])('continues after %s', async (_, install, message) => {
    docker.write('install', install);
    expect(await bootstrap()).toMatchObject(failure(message));
    rmSync(path('install'));
    docker.write('facts', 'remains /var/lib/bashible\n');
    expect(await bootstrap()).toMatchObject(SUCCESS);
    expect(docker.lines('deeds').slice(1)).toEqual(['continue']);
  });

  it('on another machine does not run dhctl on a master that apply has installed', async () => {
    docker.write('facts', 'remains /var/lib/bashible\n');
    docker.write('ready-replicas', '1');
    expect(await bootstrap()).toMatchObject(failure('from an earlier installation'));
    docker.write('facts', 'remains /var/lib/bashible\nmarked\n');
    docker.write('ready-replicas', '');
    expect(await bootstrap()).toMatchObject(failure('Continue on that machine'));
    docker.write('ready-replicas', '1');
    expect(await bootstrap()).toMatchObject({
      ...SUCCESS,
      stdout: expect.stringContaining('another machine') as unknown,
    });
    expect(docker.lines('deeds')).toEqual([]);
  });

  it('starts over if the first master was reinstalled', async () => {
    await bootstrap();
    docker.write('master-says', 'wiped\n');
    expect(await bootstrap()).toMatchObject(SUCCESS);
    expect(docker.lines('deeds')).toEqual(Array(2).fill('create ubuntu@192.0.2.10 with connection.yml'));
  });

  it('waits for the container of a run that was killed', async () => {
    docker.write('install', `#!/bin/bash\nuntil grep -q '^docker wait' ${path('calls')}; do sleep 0.1; done`);
    // The stand-in for docker is a child of the script, and outlives it as a container does.
    docker.write('killer', `#!/bin/bash\nkill -KILL $PPID\nexec docker "$@" > /dev/null 2>&1`);
    docker.write('wrapper', `#!/bin/bash\nif [ "$1" = run ]; then exec ${path('killer')} "$@"; fi\nexec docker "$@"`);
    expect(await bootstrap({ KVORUM_DOCKER: path('wrapper') })).toMatchObject({ code: null });
    await until('dhctl runs', () => docker.lines('deeds').length > 0);
    expect(await bootstrap()).toMatchObject({ ...SUCCESS, stdout: expect.stringContaining('Waiting for') as unknown });
    expect(docker.lines('deeds')).toHaveLength(1);
  });

  it('does not take a container that never started for a success', async () => {
    mkdirSync(path('home/.kvorum/dhctl/prod-192.0.2.10'), { recursive: true });
    mkdirSync(path('container'));
    docker.write('container/name', 'kvorum-dhctl-prod-192.0.2.10');
    docker.write('container/status', 'created');
    expect(await bootstrap()).toMatchObject(SUCCESS);
    expect(docker.lines('deeds')).toHaveLength(1);
  });
});

describe('in a cloud', () => {
  beforeEach(synthInCloud);

  it('dhctl gets the key of the machines, and the addresses that it prints are kept', async () => {
    expect(await bootstrap(AS_OPS)).toMatchObject(SUCCESS);
    expect(docker.lines('deeds')).toEqual(['create ops@prod with second']);
    expect(readFileSync(path('home/.kvorum/addresses/prod'), 'utf8')).toBe(
      'format 1\nprod-master-0 192.0.2.10\nprod-master-1 192.0.2.11\n',
    );
  });

  it('the advised jump host is the master that dhctl deletes last', async () => {
    expect((await bootstrap(AS_OPS)).stdout).toContain("jumpHost: 'ops@192.0.2.10'");
  });

  it('check-nodes.sh advises a converge for a missing master', () => {
    expect(readFileSync(path('out/prod/dhctl/check-nodes.sh'), 'utf8')).toContain('"dhctl converge" creates a master');
  });

  it('a cluster with the same name in another region is created too, and has its own files', async () => {
    await bootstrap(AS_OPS);
    const sshPublicKey = readFileSync(path('home/.ssh/second.pub'), 'utf8').trim();
    const provider = { ...(CLOUDS.aws.provider as object), region: 'eu-north-1' };
    synth(new DhctlCloud({ configuration: { ...CLOUDS.aws, provider, sshPublicKey } }), {}, 'other/');
    cpSync(path('other/out'), path('out'), { recursive: true });
    expect(await bootstrap(AS_OPS)).toMatchObject(SUCCESS);
    expect((await bootstrap(AS_OPS)).stdout).toContain('dhctl has already created this cluster');
    expect(docker.lines('deeds')).toEqual(Array(2).fill('create ops@prod with second'));
    expect(readdirSync(path('home/.kvorum/addresses'))).toEqual(['prod', expect.stringMatching(/^prod\.\w{8}$/)]);
  });

  it('the user and the key are checked before a machine is created', async () => {
    expect(await bootstrap()).toMatchObject(failure("login: { user: 'ubuntu' }"));
    rmSync(path('home/.ssh/second'));
    expect(await bootstrap(AS_OPS)).toMatchObject(failure('no SSH key that matches sshPublicKey'));
    expect(docker.lines('deeds')).toEqual([]);
  });

  it("no second cluster is created while dhctl's state, the addresses or the kube context know the first", async () => {
    await bootstrap(AS_OPS);
    expect((await bootstrap(AS_OPS)).stdout).toContain('dhctl has already created this cluster');
    rmSync(path('home/.kvorum/dhctl'), { recursive: true });
    expect(await bootstrap(AS_OPS)).toMatchObject(failure('lists masters of this cluster'));
    rmSync(path('home/.kvorum/addresses'), { recursive: true });
    docker.write('nodes', 'prod-master-0\n');
    expect(await bootstrap(AS_OPS)).toMatchObject(failure('kubectl finds the node prod-master-0'));
    expect(docker.lines('deeds')).toHaveLength(1);
  });
});

describe('a program that is copied from a migrated cluster in Yandex Cloud', () => {
  it('creates no cluster until `migrated` is false', async () => {
    const cloud = {
      ...PROVIDER,
      ...NODES,
      sshPublicKey: createKey('first'),
      serviceAccountJSON: SecretValue.unsafePlainText('{"id":"a"}'),
      masters: { instanceClass: { cores: 4, memory: 8192, imageID: 'fd80example0image000' } },
    } as DhctlYandexCloudProps;
    const release = DeckhouseRelease.V1_78;
    docker.write('image', imageOf('1.78'));
    synth(new DhctlYandexCloud({ ...cloud, migrated: true }), { release });
    expect(await bootstrap(AS_OPS)).toMatchObject(failure('the program sets migrated'));
    expect(docker.lines('deeds')).toEqual([]);

    synth(new DhctlYandexCloud({ ...cloud, migrated: false }), { release }, 'new/');
    cpSync(path('new/out'), path('out'), { recursive: true });
    expect(await bootstrap(AS_OPS)).toMatchObject(SUCCESS);
  });
});
