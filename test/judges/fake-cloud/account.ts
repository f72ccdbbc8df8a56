/** An account in a fake cloud: the settings of its clients, its state, and what a person does in the console. */
import { join } from 'node:path';

import { link, write } from '../../lab/files';
import type { Outcome } from '../run';
import { must, run, until } from '../run';
import type { Judge } from '../shared';
import { judge } from '../shared';
import type { Operation, Quotas } from './world';
import { World } from './world';

export const FAKE_CLOUD_JUDGES: readonly Judge[] = ['terraform', 'yandex-provider', 'fake-cloud', 'openssl', 'curl'];
/** What `yc config get folder-id` prints. The cloud accepts any other folder, too. */
export const FOLDER_ID = 'b1g4c2a3g6vkffp3qacq';
/** The buckets that exist. The first is that of the program from `kvorum init`. */
export const BUCKETS = ['example-terraform-state', 'state', 'other-state'] as const;

const STORAGE = 'storage.yandexcloud.net';
const CONSOLE = 'http://127.0.0.1:19001';
/** The stacks do not admit 0.130.0, the newest version that can be built from its sources, so the mirror offers it as this one. */
const OFFERED_VERSION = '0.150.0';

export class CloudAccount {
  /** The folder with `terraform` and `yc`. */
  public readonly bin: string;
  /** The /etc/hosts that clients need for Object Storage. */
  public readonly hostsFile: string;
  /** The state as JSON, for mocks. It is replaced after each change. */
  public readonly worldFile: string;

  /** @param enter Returns the command that runs its arguments in the cloud's network namespace. */
  public constructor(
    public readonly folder: string,
    private readonly enter: (cwd: string) => readonly string[],
  ) {
    this.bin = join(folder, 'bin');
    this.hostsFile = join(folder, 'hosts');
    this.worldFile = join(folder, 'world.json');
  }

  /** The environment of clients, without PATH. Use it only in the cloud's network namespace. */
  public get env(): Readonly<Record<string, string>> {
    return {
      // Without a token and keys, the provider and the backend would ask a metadata service.
      YC_TOKEN: 't1.dummy.dummy',
      AWS_ACCESS_KEY_ID: 'dummy',
      AWS_SECRET_ACCESS_KEY: 'dummy',
      AWS_EC2_METADATA_DISABLED: 'true',
      YC_ENDPOINT: '127.0.0.1:19000',
      SSL_CERT_FILE: join(this.folder, 'certificate.pem'),
      TF_CLI_CONFIG_FILE: join(this.folder, 'terraform.rc'),
      CHECKPOINT_DISABLE: '1',
      // Terraform spends half of its time on collecting garbage, and these stacks are small.
      GOGC: '400',
      FAKE_CLOUD_CONSOLE: CONSOLE,
      FAKE_CLOUD_FOLDER_ID: FOLDER_ID,
    };
  }

  /** The current state. */
  public get world(): World {
    return new World(this.worldFile);
  }

  /** Runs a bash command in the cloud's network namespace. It may fail. A PATH in `env` must include `bin`. */
  public run(command: string, options: Parameters<typeof run>[2] = {}): Promise<Outcome> {
    const [program, ...args] = this.enter(options.cwd ?? this.folder);
    const env = { PATH: `${this.bin}:${process.env.PATH}`, HOME: this.folder, ...this.env, ...options.env };
    return run(program!, [...args, 'bash', '-c', command], { ...options, env });
  }

  /** @param key Its ID, name or host name, as in the next two methods. */
  public async stopInstance(key: string): Promise<void> {
    await this.call('Instance', 'Stop', { instanceId: this.world.instance(key).id });
  }

  public async startInstance(key: string): Promise<void> {
    await this.call('Instance', 'Start', { instanceId: this.world.instance(key).id });
  }

  public async deleteInstance(key: string): Promise<void> {
    await this.call('Instance', 'Delete', { instanceId: this.world.instance(key).id });
  }

  /** @param key Its ID or name. */
  public async resizeDisk(key: string, gigabytes: number): Promise<void> {
    const request = { diskId: this.world.disk(key).id, updateMask: 'size', size: String(gigabytes * 2 ** 30) };
    await this.call('Disk', 'Update', request);
  }

  /** Publishes a newer image of every family. */
  public async publishImage(): Promise<void> {
    await this.post('images', {});
  }

  /** From now on, a target group accepts addresses that no machine has, and keeps that of a deleted machine. */
  public async allowUnusedTargets(): Promise<void> {
    await this.post('unused-targets', {});
  }

  /** From now on, the first operation with each journal entry runs until `endOperation` ends it. */
  public async holdOperations(): Promise<void> {
    await this.post('hold', {});
  }

  /** From now on, new operations finish at once again. */
  public async releaseOperations(): Promise<void> {
    await this.post('release', {});
  }

  public async endOperation({ id }: Operation, end: 'finish' | 'fail'): Promise<void> {
    await this.post(`operations/${id}/${end}`, {});
  }

  /** Ends the client's wait, as its timeout would. The operation keeps running. */
  public async timeOut({ id }: Operation): Promise<void> {
    await this.post(`operations/${id}/time-out`, {});
  }

  /** @param name `BUCKET/KEY`. */
  public async putFile(name: string, content: string): Promise<void> {
    await this.post('files', { [name]: content });
  }

  /** Changes the given quotas. `undefined` removes one. */
  public async setQuotas(quotas: { readonly [Name in keyof Quotas]?: number | undefined }): Promise<void> {
    await this.post('quotas', { ...this.world.quotas, ...quotas });
  }

  /**
   * Makes any change that the API has, and returns the ID of the resource.
   *
   * @throws if the cloud rejects it.
   */
  public call(kind: string, verb: string, request: object): Promise<string> {
    return this.post(`call/${kind}/${verb}`, request);
  }

  /** Writes what the server and its clients need. */
  public async writeFiles(): Promise<void> {
    const { folder } = this;
    const names = ['localhost', STORAGE, ...BUCKETS.map((bucket) => `${bucket}.${STORAGE}`)];
    write(this.hostsFile, `127.0.0.1 ${names.join(' ')}\n`);
    link(join(this.bin, 'terraform'), judge('terraform'));
    link(join(this.bin, 'yc'), join(__dirname, 'yc.sh'));

    const mirror = join(folder, 'mirror');
    const platform = `linux_${process.arch === 'x64' ? 'amd64' : process.arch}`;
    const release = join(mirror, 'registry.terraform.io/yandex-cloud/yandex', OFFERED_VERSION, platform);
    // Terraform computes the checksum of a provider for every command, so a script is faster than a link to the large binary.
    const provider = `#!/bin/sh\nexec '${judge('yandex-provider')}' "$@"\n`;
    write(join(release, `terraform-provider-yandex_v${OFFERED_VERSION}`), provider, 0o755);
    write(join(folder, 'terraform.rc'), `provider_installation {\n  filesystem_mirror { path = "${mirror}" }\n}\n`);

    const request = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=fake-cloud'.split(' ');
    const subjects = `subjectAltName=IP:127.0.0.1,DNS:${STORAGE},DNS:*.${STORAGE}`;
    const files = ['-keyout', 'key.pem', '-out', 'certificate.pem'];
    await must(judge('openssl'), [...request, '-addext', subjects, ...files], { cwd: folder });
  }

  public async waitForServer(): Promise<void> {
    const answers = async () => (await this.run(`curl --silent ${CONSOLE}`)).code === 0;
    await until(`the fake cloud listens (logs: ${this.folder})`, answers, 60_000);
  }

  private async post(path: string, body: object): Promise<string> {
    const command = `curl --silent --show-error --fail-with-body --data "$BODY" ${CONSOLE}/${path}`;
    const { code, stdout, stderr } = await this.run(command, { env: { BODY: JSON.stringify(body) } });
    if (code !== 0) throw new Error(`${path}: ${stdout || stderr}`);
    return stdout;
  }
}
