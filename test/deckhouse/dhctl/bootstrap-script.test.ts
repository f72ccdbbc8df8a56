/** `dhctl/bootstrap.sh`, with stand-ins for docker, dhctl, ssh and kubectl. */
import { execFileSync } from 'node:child_process';
import {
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

import { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import type { IInfrastructure, SshAccess } from 'kvorum';
import { Cni, Deckhouse, DeckhouseRelease, DhctlCloud } from 'kvorum/deckhouse';
import type { DeckhouseProps } from 'kvorum/deckhouse';
import { loginFileOf } from 'kvorum/operations';

import { InstallerContainer } from '../../judges/deckhouse/installer-container';
import type { Outcome } from '../../judges/run';
import { run, until } from '../../judges/run';
import { freshFolder, modeOf } from '../../support/folders';
import { CLOUDS } from '../clouds';
import { base64, PEM } from '../keys';

const IMAGE = 'registry.deckhouse.io/deckhouse/ce/install:v1.76.0';
const TOOLS = 'bash cat cksum cut dirname env grep head id mkdir mktemp mv rm sed sleep sort ssh-keygen tail tee touch';
const SSH = `#!/bin/bash
if [[ " $* " != *' -G '* ]]; then printf 'Welcome\\n--- kvorum ---\\n' && exec cat "$HOME/../master-says"; fi
if [ "$1" = -l ]; then echo "user $2"; else echo "user $(id -un)"; fi
if [ "$3" = -J ]; then echo "proxyjump $4"; fi
printf 'port 22\\nidentityfile ~/.ssh/missing\\nidentityfile ~/.ssh/first\\nidentityfile ~/.ssh/second\\n'
`;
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
  docker.write('programs/kubectl', '#!/bin/bash\ngrep -qx "$4" "$HOME/../nodes"');
  mkdirSync(path('home/.ssh'), { recursive: true });
});

const hosts = (ssh?: SshAccess): IInfrastructure =>
  new ExistingHosts({ masters: [{ name: 'master-0', address: '192.0.2.10' }], ...(ssh && { ssh }) });

function synth(infrastructure = hosts(KEY), props: DeckhouseProps = {}, project = ''): MultiMasterCluster {
  const app = new ClusterApp({ outdir: path(`${project}dist`), kvorumOutdir: path(`${project}out`), lock: false });
  const distribution = new Deckhouse({ release: DeckhouseRelease.V1_76, cni: Cni.cilium(), ...props });
  const cluster = new MultiMasterCluster(app, 'prod', { replicas: 1, distribution, infrastructure, runbooks: false });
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
    const other = IMAGE.replace(/0$/, '4');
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
  ])('is logged in to with %s, through stdin', async (_, props, user) => {
    docker.write('login', `${user}:hunter:2`);
    synth(hosts(KEY), props);
    const { code, stdout, stderr } = await bootstrap();
    expect([code, modeOf(path('out/prod/dhctl/registry-login'))]).toEqual([0, '0600']);
    const script = readFileSync(path('out/prod/dhctl/bootstrap.sh'), 'utf8');
    expect([stdout, stderr, script, ...docker.lines('calls')].join()).not.toContain('hunter');
  });

  it("keeps the operator's login if that works, and reports credentials that do not", async () => {
    docker.write('login', 'me:other');
    synth(hosts(KEY), dockerConfig({ auth: base64('me:hunter:2') }));
    expect(await bootstrap()).toMatchObject(failure('cannot log in to registry.example.com:5000'));
    docker.write('logged-in', '');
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
    expect(docker.lines('calls').join()).toContain('-host=gate --ssh-bastion-port=22 --ssh-bastion-user=me');
  });

  it('a key with a passphrase has to be in the agent', async () => {
    docker.write('agent', createKey('first', 'passphrase'));
    synth(hosts());
    expect(await bootstrap(AS_OPS)).toMatchObject(failure('run ssh-add'));
    expect(await bootstrap({ ...AS_OPS, SSH_AUTH_SOCK: path('agent') })).toMatchObject(SUCCESS);
    expect(docker.lines('deeds')).toEqual(['create ops@192.0.2.10 with agent']);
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
