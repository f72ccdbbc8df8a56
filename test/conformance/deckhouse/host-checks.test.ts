/** What `dhctl/bootstrap.sh` checks on static hosts, with the real SSH client and server. ssh-network.sh describes the addresses. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import type { ClusterLogin, SshAccess } from 'kvorum';
import { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import type { DeckhouseProps } from 'kvorum/deckhouse';
import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

import { InstallerContainer } from '../../judges/deckhouse/installer-container';
import type { Outcome } from '../../judges/run';
import { run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { freshFolder } from '../../support/folders';
import { stderrOf } from '../../support/stderr';

const NETWORK = join(__dirname, '../runbooks/ssh-network.sh');
const [MASTER, WORKER] = ['10.0.0.1', '10.0.0.4'];
/** Gives each address its own host name and directories. Those of `ops` are on all hosts. */
const HOST_SHELL = `#!/bin/bash
read -r _ _ address _ <<< "$SSH_CONNECTION"
export host=\${0%/*}/$address
exec unshare --mount --uts bash -c 'hostname "$(< "$host/name")" && cp /etc/passwd "$host/etc" &&
  for folder in var/lib opt run etc; do mount --bind "$host/$folder" "/$folder"; done && exec sh -c "$1"' - "$1"
`;

describeConformance('the checks of static hosts', { judges: ['ssh', 'sshd'] }, () => {
  const folder = freshFolder();
  const path = (name: string): string => join(folder(), name);
  let docker: InstallerContainer;

  beforeEach(() => {
    docker = new InstallerContainer(folder(), 'registry.deckhouse.io/deckhouse/ce/install:v1.77.0');
    docker.write('host-shell', HOST_SHELL);
    for (const [address, name] of Object.entries({ [MASTER]: 'master-0', [WORKER]: 'worker-0' })) {
      for (const below of ['var/lib', 'opt/bin', 'opt/deckhouse/bin', 'run', 'etc/ssh']) add(address, below);
      docker.write(`${address}/name`, name);
      // Deckhouse's own may stay. It hides one in /usr, which the hosts share with the machine that runs the test.
      docker.write(`${address}/opt/deckhouse/bin/containerd`, '');
    }
    for (const key of ['cluster-key', 'unused-key']) {
      execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', path(key)]);
    }
  });

  const add = (address: string, below: string): void =>
    void mkdirSync(path(`${address}/${below}`), { recursive: true });

  function addContainerd(address: string): void {
    rmSync(path(`${address}/opt/deckhouse/bin/containerd`));
    docker.write(`${address}/opt/bin/containerd`, '');
  }

  interface Program {
    readonly ssh?: Partial<SshAccess>;
    readonly login?: ClusterLogin;
    readonly worker?: string;
    readonly deckhouse?: DeckhouseProps;
  }

  /** A key from a CI variable has no line break at its end. */
  const secretKey = (name: string): SecretValue => SecretValue.unsafePlainText(readFileSync(path(name), 'utf8').trim());

  function bootstrap({ ssh, login, worker = WORKER, deckhouse }: Program = {}, setUp = ':'): Promise<Outcome> {
    const app = new ClusterApp({ outdir: path('dist'), kvorumOutdir: path('out'), lock: false });
    new MultiMasterCluster(app, 'prod', {
      replicas: 1,
      runbooks: false,
      distribution: new Deckhouse({ release: DeckhouseRelease.of('1.77.0'), cni: Cni.cilium(), ...deckhouse }),
      infrastructure: new ExistingHosts({
        masters: [{ name: 'master-0', address: MASTER }],
        workers: [{ name: 'worker-0', address: worker }],
        ssh: { user: 'ops', privateKey: secretKey('cluster-key'), ...ssh },
      }),
      login: login ?? { user: 'ops', keyFile: '~/my key' },
    });
    stderrOf(() => app.synth());
    const script = `cat cluster-key.pub >> ~/"my key.pub" && ${setUp} && out/prod/dhctl/bootstrap.sh`;
    const env = { HOME: path('home'), HOST_SHELL: path('host-shell'), KVORUM_DOCKER: join(docker.programs, 'docker') };
    return run('bash', [NETWORK, judge('sshd'), 'bash', '-c', script], { cwd: folder(), env });
  }

  const messagesOf = ({ stderr }: Outcome): readonly string[] =>
    stderr.split('\n').filter((line) => /^(warning|bootstrap.sh):/.test(line));

  test('clean hosts pass, and dhctl gets the port, the jump host and the key that has logged in', async () => {
    const outcome = await bootstrap({
      login: {
        user: 'ops',
        port: 2222,
        keyFile: '~/my key',
        jumpHost: 'ops@10.0.0.4',
        hosts: { 'worker-0': { port: 22 } },
      },
    });
    expect([outcome.code, messagesOf(outcome)]).toEqual([0, []]);
    expect(docker.lines('deeds')).toEqual([`create ops@${MASTER} with my key`]);
    expect(docker.lines('calls').join()).toContain('--ssh-port=2222 --ssh-bastion-host=10.0.0.4');
  });

  test('dhctl gets the agent if the key that has logged in is there, although there is a key file', async () => {
    const setUp = 'cp unused-key ~/.ssh/id_ed25519 && eval "$(ssh-agent)" && ssh-add -q ~/"my key"';
    const outcome = await bootstrap({ login: { user: 'ops' } }, setUp);
    expect([outcome.code, messagesOf(outcome)]).toEqual([0, []]);
    expect(docker.lines('deeds')).toEqual([expect.stringMatching(/ with agent\.\d+$/)]);
  });

  test('the problems of all hosts are reported before dhctl starts', async () => {
    docker.write(`${MASTER}/name`, 'ubuntu-vm-17');
    add(WORKER, 'var/lib/bashible');
    addContainerd(WORKER);
    expect(messagesOf(await bootstrap())).toEqual([
      expect.stringMatching(/^bootstrap.sh: .* is ubuntu-vm-17, but the program calls it master-0/),
      expect.stringMatching(/^bootstrap.sh: worker-0 has \/var\/lib\/bashible from an earlier installation/),
      expect.stringMatching(/^bootstrap.sh: worker-0 has \S+containerd, and Deckhouse accepts only its own/),
    ]);
    expect(docker.lines('deeds')).toEqual([]);
  });

  test('capital letters in the host name of a master or a worker stop the installation', async () => {
    docker.write(`${MASTER}/name`, 'Master-0');
    docker.write(`${WORKER}/name`, 'Other');
    expect(messagesOf(await bootstrap())).toEqual([
      expect.stringMatching(/^bootstrap.sh: .* is Master-0, .*capital letters.* set-hostname master-0$/),
      expect.stringMatching(/^bootstrap.sh: .* is Other, .*capital letters.* set-hostname worker-0$/),
    ]);
  });

  test("a runtime that Deckhouse does not manage passes, and a worker's other host name is a warning", async () => {
    addContainerd(WORKER);
    docker.write(`${WORKER}/name`, 'other');
    const outcome = await bootstrap({ deckhouse: { install: { defaultCRI: 'NotManaged' } } });
    expect([outcome.code, messagesOf(outcome)]).toEqual([0, [expect.stringMatching(/^warning: .* is other, but/)]]);
  });

  test.each<[string, () => Partial<SshAccess>]>([
    ["key, although the operator's key works for that user", () => ({ privateKey: secretKey('unused-key') })],
    ['user', () => ({ user: 'other' })],
  ])("a host that rejects Deckhouse's %s stops the installation", async (_, ssh) => {
    expect(messagesOf(await bootstrap({ ssh: ssh() }))).toEqual([
      expect.stringMatching(/^bootstrap.sh: worker-0 rejects the key of Deckhouse's login/),
    ]);
  });

  test.each<[Program, RegExp]>([
    [{ ssh: { user: 'other' } }, /limits where logins come from$/],
    [{ ssh: { port: 24 } }, /on port 24 cannot be checked: .*Connection refused$/],
    [{ worker: '10.0.0.3' }, /No route to host. So this host was not checked$/],
  ])('what cannot be checked from here is a warning: %j', async (program, warning) => {
    docker.write(`${WORKER}/etc/ssh/sshd_config`, 'AllowUsers ops other@10.1.*');
    const outcome = await bootstrap(program);
    expect([outcome.code, ...messagesOf(outcome)]).toEqual([0, expect.stringMatching(warning)]);
  });

  test('an unknown host key does not stop dhctl, which checks none', async () => {
    const outcome = await bootstrap({}, 'rm ~/.ssh/known_hosts');
    const warning = expect.stringMatching(/^warning: .*host key is not known yet/) as unknown;
    expect([outcome.code, ...messagesOf(outcome)]).toEqual([0, warning, warning]);
  });

  test("a wrong `login` is reported with the values of the program's `ssh`", async () => {
    const outcome = await bootstrap({ login: { user: 'other', keyFile: '~/my key' } });
    expect(messagesOf(outcome).at(-1)).toMatch(
      /^bootstrap.sh: cannot log in to master-0 .*Permission denied.* Set login: \{ user: 'ops', port: 22,/,
    );
  });
});
