/**
 * A kubeadm cluster with its project. The commands and their scripts are real, and have no network. Masters and the
 * hypervisor are folders, so a runbook gets as far as locking the masters.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { initSecrets } from '../../../lib/tools/keygen/generate-secrets';
import { checkout } from '../../package/built';
import { assertNoUnknownCommands, stubShellEnv } from '../../runbooks/stub-shell';
import { textsBelow } from '../../support/folders';
import type { Ended } from './toy-project';

const IMAGE = Buffer.from('QFI\xfb', 'latin1');

// The API of a master knows only its identity, which is enough for a kubeconfig.
const KUBECTL = `#!/bin/bash
[[ $1 = --kubeconfig=* && $(< "\${1#*=}") =~ https://([0-9.]+): && $* = *' get --raw /api'* ]] || { echo 'The connection was refused' >&2; exit 1; }
cat "$MASTERS/\${BASH_REMATCH[1]}/namespace"`;

// No etcd will ever answer, so a wait ends after one more attempt.
const IMPATIENT = 'sleep() { if [[ $1 = 0.0* ]]; then command sleep "$1"; else SECONDS=$((SECONDS + 3600)); fi; }';

export interface SiteProps {
  readonly name: string;
  /** A digit, from which it gets its addresses and its identity. */
  readonly number: number;
  readonly masters: number;
  /** The names of its folders, which another site may have too. */
  readonly folders: Readonly<Record<'project' | 'home' | 'secrets', string>>;
  readonly lock: string;
  readonly isOnLibvirt: boolean;
}

export function write(path: string, content: string | Buffer = ''): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content, { mode: 0o755 });
}

export class Site {
  public readonly addresses: readonly string[];
  public readonly project: string;
  public readonly home: string;
  public readonly secrets: string;
  public readonly lock: string;
  public readonly output: string;
  private readonly identity: string;

  /** @param world The folder with all sites. */
  public constructor(
    private readonly world: string,
    public readonly props: SiteProps,
  ) {
    const { name, number, masters, folders, lock } = props;
    this.addresses = Array.from({ length: masters }, (_, i) => `192.0.2.${number}${i}`);
    this.identity = `${String(number).repeat(8)}-0000-0000-0000-000000000000`;
    this.project = join(world, 'projects', folders.project);
    this.home = join(world, 'homes', folders.home);
    this.secrets = join(world, 'secrets', folders.secrets);
    this.lock = join(this.project, lock);
    this.output = join(this.project, 'kvorum.out', name);
    if (!existsSync(join(world, 'bin'))) prepareWorld(world);
    write(join(this.project, 'cdk8s.yaml'), 'app: node main.cjs\n');
    cpSync(join(__dirname, 'site-program.cjs'), join(this.project, 'main.cjs'));
    mkdirSync(this.home, { recursive: true });
    initSecrets(this.secrets, 'ECDSA-P256');
  }

  /** Creates the machines, the masters' files and the lock. Locks from `kvorum accept --adopt` have no identity. */
  public create(recordsIdentity: boolean): void {
    this.synthesize();
    if (this.props.isOnLibvirt) this.must('bash', join(this.output, 'libvirt/apply.sh'));
    for (const address of this.addresses) this.install(join(this.world, 'masters', address));
    const lock = JSON.parse(readFileSync(join(this.output, 'shape.json'), 'utf8'));
    if (recordsIdentity) lock.clusters[this.props.name].identity = this.identity;
    write(this.lock, JSON.stringify(lock));
  }

  public synthesize(): void {
    this.must('node', 'main.cjs');
  }

  /** Runs a command. By default, the operator types the cluster's name at every question, which does not tell the sites apart. */
  public kvorum(line: string, typed = this.props.name): Ended {
    return this.run(['node', join(checkout, 'build/cli/main.js'), ...line.split(' ')], typed);
  }

  /** The files of its masters, including the locks that a run takes before it changes them. */
  public masters(): object {
    return this.addresses.map((address) => textsBelow(join(this.world, 'masters', address)));
  }

  /** Writes a database file with what `kvorum restore` looks for. */
  public saveSnapshot(file: string): void {
    const page = Buffer.alloc(4096);
    page.writeUInt32LE(0xed0cdaed, 16);
    page.write(`${this.namespace} ${this.ca} "peerURLs":["https://${this.addresses[0]}:2380"]`, 512);
    write(join(this.project, file), page);
  }

  private get ca(): string {
    return readFileSync(join(this.secrets, 'pki/ca.crt'), 'utf8');
  }

  private get namespace(): string {
    return `\n\vkube-system\x12\0\x1a\0"\0*$${this.identity}`;
  }

  private install(host: string): void {
    const credentials = ['certificate-authority', 'client-certificate', 'client-key'];
    const files = {
      'etc/kvorum/pki/ca.crt': this.ca,
      'etc/kubernetes/pki/ca.crt': this.ca,
      'etc/kubernetes/admin.conf': credentials.map((key) => `  ${key}-data: ${btoa(this.ca)}\n`).join(''),
      'var/lib/kvorum/member': '',
      'var/lib/etcd/member/snap/db': this.namespace,
      'usr/local/bin/systemctl': '#!/bin/sh\n[ "$1" = daemon-reload ]',
      namespace: JSON.stringify({ uid: this.identity }),
    };
    for (const [path, text] of Object.entries(files)) write(join(host, path), text);
    for (const path of ['run', 'var/log']) mkdirSync(join(host, path), { recursive: true });
  }

  private must(...words: readonly string[]): void {
    const { code, err } = this.run(words);
    if (code !== 0) throw new Error(err);
  }

  private run(words: readonly string[], typed = ''): Ended {
    const { world, addresses, secrets } = this;
    const { name, lock, isOnLibvirt } = this.props;
    const image = { file: join(world, 'image.qcow2'), sha256: createHash('sha256').update(IMAGE).digest('hex') };
    const { status, stdout, stderr } = spawnSync('unshare', ['--net', ...words], {
      cwd: this.project,
      encoding: 'utf8',
      input: `${typed}\n`.repeat(3),
      env: {
        PATH: [join(world, 'bin'), dirname(process.execPath), process.env.PATH].join(':'),
        HOME: this.home,
        TMPDIR: world,
        SITE: JSON.stringify({ name, addresses, lock, secrets, ...(isOnLibvirt && { image }) }),
        KVORUM_SSH: join(__dirname, 'isolated-host.sh'),
        MASTERS: join(world, 'masters'),
        KVORUM_VIRSH: join(checkout, 'test/libvirt/stubs/virsh'),
        LAB: world,
        ...stubShellEnv(world),
        BASH_ENV: join(world, 'impatient.sh'),
      },
    });
    assertNoUnknownCommands(world);
    return { code: status, out: stdout, err: stderr };
  }
}

function prepareWorld(world: string): void {
  write(join(world, 'bin/kubectl'), KUBECTL);
  write(join(world, 'impatient.sh'), `. '${stubShellEnv(world).BASH_ENV}'\n${IMPATIENT}`);
  write(join(world, 'image.qcow2'), IMAGE);
  write(join(world, 'server/pool-path'), '/var/lib/libvirt/images');
  for (const folder of ['server/pool', 'node_modules']) mkdirSync(join(world, folder));
  symlinkSync(checkout, join(world, 'node_modules/kvorum'));
}
