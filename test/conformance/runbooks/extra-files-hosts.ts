/** Stub masters with the real kubeadm and kubectl, and with files that their owner has added. */
import { chmodSync, chownSync, mkdirSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';

import type { Outcome } from '../../judges/run';
import { run } from '../../judges/run';
import { judge } from '../../judges/shared';
import { onlySteps } from '../../runbooks/scripts/only-steps';
import { StubHosts } from '../../runbooks/scripts/stub-hosts';
import { hosts } from '../../runbooks/shapes';

export const API_SERVER = '/etc/kubernetes/manifests/kube-apiserver.yaml';
export const KUBE_VIP = '/etc/kubernetes/manifests/kube-vip.yaml';
export const KEEPALIVED = '/etc/kubernetes/manifests/keepalived.json';
export const KEEPALIVED_CONF = '/etc/keepalived/keepalived.conf';
export const ENCRYPTION = '/etc/kubernetes/pki/enc/keys.yaml';
export const POLICY = "/opt/api/it's $(a) \\ политика\n*.yaml";
export const SECRET = 'the-key-of-all-secrets';

/** What the owner has added to every master. */
export const EXTRA_FILES: Readonly<Record<string, string>> = {
  [ENCRYPTION]: SECRET,
  [POLICY]: 'rules: []',
  '/opt/api/webhook.conf': 'users: [{ user: { client-key: webhook.key } }]',
  '/opt/api/webhook.key': 'a\0key',
  '/etc/kubernetes/patches/etcd.yaml': 'metadata: {}',
  [KEEPALIVED_CONF]: 'priority 100',
  [KEEPALIVED]: pod('keepalived', [], { '/usr/local/etc/keepalived': '/etc/keepalived', '/host': '/' }),
  [KUBE_VIP]: pod('kube-vip', [], { '/etc/kubernetes/admin.conf': '/etc/kubernetes/admin.conf' }),
};

/** The manifest of the API server that uses them. */
export const API_SERVER_POD = pod(
  'kube-apiserver',
  [
    `--encryption-provider-config=${ENCRYPTION}`,
    `--audit-policy-file=${POLICY.replace('/opt/api', '/config')}`,
    ...['--audit-webhook-config-file', '/config/webhook.conf', '--audit-log-path=/config/events'],
    ...['--tls-private-key-file=/etc/kubernetes/pki/apiserver.key', '--etcd-prefix=/registry'],
  ],
  { '/etc/kubernetes/pki': '/etc/kubernetes/pki', '/config/': '/opt/api' },
);

/** A static Pod on one line. The mounts map paths in the container to paths on the host. */
export function pod(name: string, args: readonly string[] = [], mounts: Readonly<Record<string, string>> = {}): string {
  const volumeMounts = Object.keys(mounts).map((mountPath, i) => ({ name: `v${i}`, mountPath }));
  const volumes = Object.values(mounts).map((path, i) => ({ name: `v${i}`, hostPath: { path } }));
  const spec = { containers: [{ name, image: name, args, volumeMounts }], volumes };
  return JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec });
}

const SSH = join(__dirname, 'own-disk-ssh.sh');

/** Three masters, of which the third has left etcd. */
export class ExtraFilesHosts extends StubHosts {
  public constructor() {
    super(hosts(3));
    for (const address of this.addresses) {
      this.installSystem(address);
      const own = {
        [API_SERVER]: API_SERVER_POD,
        '/etc/kubernetes/pki/apiserver.key': 'key',
        '/opt/api/events': 'log',
      };
      for (const [path, text] of Object.entries({ ...EXTRA_FILES, ...own })) this.write(address, path, text);
      chmodSync(this.onDisk(address, ENCRYPTION), 0o640);
      chownSync(this.onDisk(address, ENCRYPTION), 12, 34);
      chmodSync(this.onDisk(address, `${ENCRYPTION}/..`), 0o710);
    }
    this.knowMembers(hosts(2));
    this.remove('disks/10.0.0.3/etcd');
    this.override(
      'kubectl',
      `'annotate --local '*) exec ${judge('kubectl')} "$@" ;;\n*'get poddisruptionbudgets '*) ;;`,
    );
    this.override('systemctl', "*keepalived | *kubelet) exit 3 ;;\n'daemon-reload') ;;");
    this.afterReset('true');
  }

  /** Sets the command that runs right after `kubeadm reset`, and gives it its exit code. */
  public afterReset(command: string): void {
    this.override('kubeadm', `*) ${judge('kubeadm-1.34')} "$@" && ${command} ;;`);
  }

  public replaceMachine(address: string): void {
    rmSync(this.onDisk(address, ''), { recursive: true });
    this.installSystem(address);
  }

  /** The extra files that a host has. */
  public extraFiles(address: string): Readonly<Record<string, string | undefined>> {
    return Object.fromEntries(Object.keys(EXTRA_FILES).map((path) => [path, this.read(address, path)]));
  }

  public modeAndOwner(address: string, path: string): string {
    const { mode, uid, gid } = statSync(this.onDisk(address, path));
    return `${(mode & 0o777).toString(8)} ${uid}:${gid}`;
  }

  /** Runs some steps of a script, with the operator's answers. */
  public runSteps(script: string, ids: RegExp, args: readonly string[], answers?: string): Promise<Outcome> {
    const typed = answers === undefined ? undefined : { after: '', line: answers };
    return this.run(onlySteps(script, ids), args, typed, { KVORUM_SSH: SSH });
  }

  /** Types commands on a host. */
  public type(address: string, commands: string): Promise<Outcome> {
    this.keep('typed.sh', commands);
    return run(SSH, [address, 'bash "$LAB/typed.sh"'], { env: this.environment });
  }

  private onDisk(address: string, path: string): string {
    return this.path(join('disks', address, path));
  }

  private installSystem(address: string): void {
    for (const path of ['etc/alternatives', 'opt', 'run', 'var/lib/kubelet']) {
      mkdirSync(this.onDisk(address, path), { recursive: true });
    }
    this.write(address, 'etc/machine-id');
    symlinkSync(this.path('programs'), this.onDisk(address, 'opt/bin'));
  }
}
