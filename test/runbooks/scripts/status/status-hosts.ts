/** Masters on which everything is well, and what status.sh says of them after something was changed. */
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import type { ClusterShape } from 'kvorum/operations';
import { runbooksOf } from 'kvorum/operations';

import type { Outcome } from '../../../judges/run';
import { StubHosts } from '../stub-hosts';
import { findUnverifiedRepairs, withoutFixes } from './advised-repairs';

/** The manifests of the control plane. */
export const MANIFESTS = 'etc/kubernetes/manifests';
/** The certificate of an API server. */
export const CERTIFICATE = 'etc/kubernetes/pki/apiserver.crt';
/** Certificates that every host has. */
export const CERTIFICATES = [CERTIFICATE, 'etc/kubernetes/pki/etcd/server.crt'];
const ETCD_CA = 'etc/kubernetes/pki/etcd/ca.crt';
const PODS = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
const VALID = 'ends 2099-01-01\n';

/** A node as kubectl shows it to status.sh. */
export interface StubNode {
  readonly name: string;
  readonly ready?: string;
  readonly version?: string;
  readonly isMaster?: boolean;
  readonly taints?: string;
  readonly reason?: string;
}

/** A line of the verdict: how it begins, and the next step with which it ends. */
export type Finding = readonly [what: string, next: string];

const DATE = `#!/bin/bash
# The clock of a host is wrong by as many seconds as a file says.
if [ "$*" != +%s ]; then exec /usr/bin/date "$@"; fi
printf -v now '%(%s)T' "\${FIXED_TIME:--1}"
if [ -e "\${DISK-}/clock" ]; then echo $((now + $(< "$DISK/clock"))); else echo "$now"; fi
`;
const CURL = `#!/bin/bash
# The metrics of etcd are in a file. Between two looks there are three writes, each of which takes as many seconds as a file says.
case "$*" in
  */metrics*)
    cat "$LAB/metrics" 2> /dev/null
    if [ ! -e "$LAB/seconds-per-write" ]; then exit; fi
    echo >> "$DISK/looks"
    looks=$(wc -l < "$DISK/looks")
    for name in backend_commit wal_fsync; do
      awk -v each="$(cat "$LAB/seconds-per-write")" -v looks="$looks" -v name="etcd_disk_\${name}_duration_seconds" \\
        'BEGIN { print name "_sum " looks * 3 * each; print name "_count " looks * 3 }'
    done
    ;;
  --config* | */version) . "$STUBS/curl" ;;
  *) "$STUBS/curl" "$@" && [ ! -e "$DISK/silent-api" ] ;;
esac
`;

// Certificates are lines that say when they expire.
const OPENSSL = `'x509 -noout -checkend 0 -in '*) [ "$(/usr/bin/date -d "$(sed -n 's/^ends //p' "$6")" +%s)" -gt "$(/usr/bin/date +%s)" ] ;;`;
/**
 * Clients' requests succeed, unless a file has the error. Lists of objects are files, too. A host's second request for
 * the Deckhouse queue gets the file `queue-2`, if it exists.
 */
export const KUBECTL = `
  *'get configmap kubeadm-config '*) [ ! -e "$LAB/no-api" ] ;;
  *'queue list')
    echo >> "$DISK/queue-requests"
    [ ! -e "$LAB/no-api" ] && { cat "$LAB/queue-$(wc -l < "$DISK/queue-requests")" 2> /dev/null || cat "$LAB/queue"; } ;;
  *' get nodes -o '*node-address*) cat "$LAB/list-addresses" 2> /dev/null || true ;;
  *' get staticinstances -o '*) [ ! -e "$LAB/fails-instances" ] && { cat "$LAB/list-instances" 2> /dev/null || true; } ;;
  *'get --raw'*readyz*) [ ! -e "$LAB/no-api" ] && [ ! -e "$DISK/silent-api" ] ;;
  *'get --raw'* | *'get daemonsets,deployments '* | *--dry-run=server* | *go-template=* | *'get pod '*)
    . "$STUBS/client-requests" ;;`;

/** The objects of a healthy cluster, as status.sh lists them. */
const OBJECTS = {
  pods: 'dns-pod coredns-a master-1 10.244.0.2 True\ndns-pod coredns-b master-2 10.244.1.2 True\n',
  daemonsets:
    'daemon-set kube-system kube-proxy 9 9 ,k8s-app=kube-proxy\ndaemon-set kube-flannel flannel 9 9 ,app=flannel\n',
  endpointslices: 'backend kube-system/kube-dns 10.244.0.2\n',
  configmaps: ['kube-proxy', 'coredns', 'kubeadm-config', 'kubelet-config']
    .map((name) => `object ConfigMap/${name}\n`)
    .join(''),
};

const STAT = `#!/bin/bash
# Manifests were changed long ago, or as many seconds ago as a file says.
if [ "$1 $2" = '-c %Z' ] && [ -e "$3" ]; then echo $((\${FIXED_TIME:-$(/usr/bin/date +%s)} - $(cat "$DISK/seconds-changed" 2> /dev/null || echo 9000))); else exec /usr/bin/stat "$@"; fi
`;

const filesByShape = new WeakMap<ClusterShape, ReadonlyMap<string, () => string>>();

/** The runbooks of a cluster. Planning them is slow, so tests with the same shape share them. */
function filesOf(shape: ClusterShape): ReadonlyMap<string, () => string> {
  if (!filesByShape.has(shape)) {
    const files = new Map(runbooksOf(shape).map(({ name, text }) => [name, text]));
    const status = files.get('status.sh')!();
    filesByShape.set(
      shape,
      files.set('status.sh', () => status),
    );
  }
  return filesByShape.get(shape)!;
}

export class StatusHosts extends StubHosts {
  /** In milliseconds. Tests derive recent times from it, so that the same test always has the same digest. */
  public readonly createdAt = Date.now();
  /** The text of status.sh. */
  public statusScript: string;
  private readonly files: ReadonlyMap<string, () => string>;

  public constructor(private readonly shape: ClusterShape) {
    super(shape.masters);
    this.files = filesOf(shape);
    this.statusScript = this.files.get('status.sh')!();
    this.showNodes(shape.masters.map(({ name }) => ({ name })));
    this.keep(`home/.kvorum/backups/${shape.name}/20260301T100000Z/etcd.db`, 'a snapshot');
    this.keep('queue', '- no tasks to handle.\n');
    for (const name of this.files.keys()) if (name.endsWith('.sh')) this.keep(name, '');
    for (const { name, address } of shape.masters) {
      this.write(address, 'etc/kubernetes/admin.conf', 'current-context: prod\nserver: https://api:6443\n');
      this.write(address, 'seconds-on', '9000\n');
      this.write(address, 'var/lib/bashible/discovered-node-name', `${name}\n`);
      this.write(address, 'fields', '"ClusterID" : 42\n"Revision" : 4530\n');
      mkdirSync(this.path(`disks/${address}/var/lib/etcd`));
      for (const path of CERTIFICATES) this.write(address, path, VALID);
      for (const pod of PODS) this.write(address, `${MANIFESTS}/${pod}.yaml`, `metadata:\n  name: ${pod}\n`);
    }
    for (const [kind, lines] of Object.entries(OBJECTS)) this.keep(`list-${kind}`, lines);
    this.program('date', DATE);
    this.program('stat', STAT);
    this.program('curl', CURL);
    this.override('openssl', OPENSSL);
    this.override('kubectl', KUBECTL);
    // Logs of Pods are on the disk of their host, too, and ssh may have something to say.
    const refusal = 'if [ -e "$lab/ssh-$1" ]; then cat "$lab/ssh-$1" >&2 && exit 255; fi';
    const ssh = stub('ssh')
      .replace('-e "s#/var/lib/#', '-e "s#/var/log/#$disk/var/log/#g" $&')
      // Files are compared between hosts by their paths.
      .replace(
        '"${place[@]}" | sh -c "$command"',
        'set -o pipefail; $& | sed -E -e "s#^(shared|(early )?delivered) $disk#\\1 #" -e "/^end yes/r $disk/more-answers"',
      );
    this.program('ssh', ssh.replace(/^disk=/m, `${refusal}\n$&`));
  }

  /** What the API says of the nodes. */
  public showNodes(nodes: readonly StubNode[]): void {
    const lines = nodes.map(
      ({ name, ready = 'True', version = 'v1.34.4', isMaster = true, taints = '', reason = '' }) => {
        const labels = isMaster ? '{"node-role.kubernetes.io/control-plane":""}' : '{}';
        return `node ${[name, ready, 'False', version, labels, taints, reason].join('|')}\n`;
      },
    );
    // In a cloud the API is asked for their addresses, too.
    const places = this.shape.masters.map(({ name, address }) => `${name} ${address}\n`);
    this.keep('nodes', [...places, ...lines].join(''));
  }

  /** Adds answers to the questions that need a real node. The tests in the lab cover those questions. */
  public answer(address: string, ...lines: readonly string[]): void {
    this.write(address, 'more-answers', `${lines.join('\n')}\n`);
  }

  /** Stops programs of a host. */
  public stop(address: string, ...programs: readonly string[]): void {
    this.write(address, 'stopped', `${programs.join('\n')}\n`);
    if (programs.includes('etcd') && this.read(address, 'etcd') !== undefined) this.remove(`disks/${address}/etcd`);
    if (programs.includes('kube-apiserver')) this.write(address, 'silent-api');
  }

  /** Writes the log of a program, as a static Pod and as a unit. */
  public log(address: string, program: string, ...lines: readonly string[]): void {
    const text = lines.map((line) => `2026-12-22T00:18:11.123456789Z stderr F ${line}\n`).join('');
    this.write(address, `var/log/pods/kube-system_${program}-master_a1/${program}/3.log`, text);
    this.write(address, `journal-${program}.service`, `${lines.join('\n')}\n`);
  }

  /** Runs status.sh. What it says has the paths and the ssh of real hosts. */
  public async look(args: readonly string[] = [], env: Readonly<Record<string, string>> = {}): Promise<Outcome> {
    const { code, stdout, stderr } = await this.run(this.statusScript, args, undefined, env);
    expect(findUnverifiedRepairs(stdout)).toEqual([]);
    const plain = stdout.replaceAll(this.path('programs/ssh'), 'ssh').replaceAll(this.path('disks/'), '/disks/');
    return { code, stdout: plain.replace(/\/disks\/[\d.]+/g, '').replaceAll(this.path('home'), '~'), stderr };
  }

  /** Runs a runbook up to a step. Where the operator has to confirm something, he does. */
  public async begin(name: string, args: readonly string[], step: string): Promise<Outcome> {
    const script = this.files.get(`${name}.sh`)!();
    // Runbooks also check the etcd CA, and the openssl stub takes a file without a date for expired.
    for (const address of this.addresses) {
      if (this.read(address, ETCD_CA) === '') this.write(address, ETCD_CA, VALID);
    }
    return this.run(script, [...args, '--until', step], { after: `Type ${this.shape.name}`, line: this.shape.name });
  }

  /** Expects an exit code, and these findings in this order, and no other one. Their advice is given without `--fixes`. */
  public async expectVerdict(code: number, findings: readonly Finding[]): Promise<void> {
    const outcome = await this.look();
    const lines = withoutFixes(outcome.stdout)
      .split('\n')
      .filter((line) => line.startsWith('!'));
    const shown = lines.map((line, i): Finding | string => {
      const [what = '', next = ''] = findings[i] ?? [];
      return line.startsWith(`! ${what}`) && line.endsWith(` ${next}`) ? [what, next] : line;
    });
    expect([outcome.code, ...shown, outcome.stderr]).toEqual([code, ...findings, '']);
  }

  private program(name: string, text: string): void {
    this.keep(`programs/${name}`, text, 0o755);
  }
}

function stub(name: string): string {
  return readFileSync(join(__dirname, '../stubs', name), 'utf8');
}
