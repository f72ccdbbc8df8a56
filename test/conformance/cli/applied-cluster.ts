/** A cluster in Yandex Cloud whose `apply.sh` is run as it is: with Terraform, the provider of the tests, and masters that answer or do not. */
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp, Findings, MultiMasterCluster } from 'kvorum';
import type { Replicas } from 'kvorum';
import { BalancerPrograms, NodeLocalEndpoint } from 'kvorum/balancer';
import { ClusterSecrets } from 'kvorum/kubeadm';
import { MachineOs, TimeSync } from 'kvorum/machine';
import { YandexCloud } from 'kvorum/yandex';
import type { YandexCloudProps } from 'kvorum/yandex';

import { initSecrets } from '../../../lib/tools/keygen/generate-secrets';
import { run } from '../../judges/run';
import { judge } from '../../judges/shared';
import { mostDown, Terraform, terraformJudges } from '../../judges/terraform';
import { ENDPOINT, kubeadm } from '../../kubeadm/clusters';
import { cloudCluster, IN_YANDEX_CLOUD } from '../../machine/cloud-clusters';
import { newFolder, removeFolder } from '../../support/folders';
import { KUBECTL } from '../../terraform/stubs';

const MACHINE = 'yandex_compute_instance';

// Stands between the script and the masters, as a jump host does: it sees the command, and answers for them.
const GATE = `#!/bin/sh
for url; do :; done
address=\${url#https://}
address=\${address%%:*}
cat > /dev/null
echo "$address" >> "$(dirname "$0")/asked"
[ ! -e "$(dirname "$0")/hangs-$address" ] || exec sleep 60
[ ! -e "$(dirname "$0")/down-$address" ]
`;

// These machines have no system that could answer.
const SSH = '#!/bin/sh\necho "ssh: Connection refused" >&2\nexit 255\n';

/** The outcome of a run of `apply.sh`. */
export interface Applied {
  readonly code: number | null;
  /** Its own words on errors. */
  readonly said: readonly string[];
  /** What the provider did to machines, in order: `create prod-master-1`. */
  readonly done: readonly string[];
  /** What it did to everything else: `create subnet prod-ru-central1-e`. */
  readonly others: readonly string[];
  readonly stdout: string;
}

export class AppliedCluster {
  public readonly terraform = new Terraform();
  private readonly folder = newFolder();

  public constructor() {
    initSecrets(this.at('secrets'), 'ECDSA-P256');
    for (const [name, text] of Object.entries({ gate: GATE, kubectl: KUBECTL, ssh: SSH })) {
      writeFileSync(this.at(name), text, { mode: 0o755 });
    }
    writeFileSync(this.at('nodes'), '');
  }

  /** The path of a file of the program. */
  public at(path: string): string {
    return join(this.folder, path);
  }

  public get env(): Readonly<Record<string, string>> {
    return {
      ...this.terraform.env,
      ...{ TF: judge(terraformJudges[0]!), KVORUM_REACH: this.at('gate'), KVORUM_LIMIT: '1' },
      ...{ KVORUM_KUBECTL: this.at('kubectl'), KVORUM_SSH: this.at('ssh') },
    };
  }

  /** Writes the program with other props. */
  public synth(
    change: Partial<YandexCloudProps> = {},
    masters: Partial<YandexCloudProps['masters']> = {},
    replicas: Replicas = 3,
  ): void {
    const app = this.newApp();
    const infrastructure = new YandexCloud({
      ...{
        folderId: 'b1g',
        os: MachineOs.altContainer({ contains: { kubernetes: true, haproxy: true } }),
        imageId: 'fd8',
        network: { cidr: '10.10.0.0/16' },
        zones: ['ru-central1-a', 'ru-central1-d', 'ru-central1-e'],
      },
      ...{ apiClients: ['10.0.0.0/8'], parts: [new TimeSync({ servers: ['ntp.example.org'] })] },
      ...{ masters: { cores: 4, memory: 8, ...masters }, ...change },
    });
    const endpoint = new NodeLocalEndpoint({ ...ENDPOINT, programs: BalancerPrograms.inImage() });
    const distribution = kubeadm({ phase: 'steady', secrets: ClusterSecrets.fromDirectory(this.at('secrets')) });
    new MultiMasterCluster(app, 'prod', { replicas, distribution, infrastructure, endpoint });
    Findings.of(app).acknowledge('KV7112', 'the state is in the folder of the test');
    Findings.of(app).acknowledge('KV7124', 'the keys are those of the test');
    if (change.sshClients === undefined) Findings.of(app).acknowledge('KV7125', 'nothing logs in');
    if (change.zones?.includes('ru-central1-b')) Findings.of(app).acknowledge('KV7115', 'the stub accepts machines');
    this.write(app);
  }

  /** Writes a program for Debian, with other props. */
  public synthDebian(change: Partial<YandexCloudProps> = {}): void {
    const app = this.newApp();
    const secrets = ClusterSecrets.fromDirectory(this.at('secrets'));
    cloudCluster(app, new YandexCloud({ ...IN_YANDEX_CLOUD, ...change }), { secrets }, {}, 'prod');
    this.write(app);
  }

  /** Runs the script. At most one machine is down at any moment. */
  public async apply(words: readonly string[] = [], more: Readonly<Record<string, string>> = {}): Promise<Applied> {
    this.terraform.forget();
    rmSync(this.at('asked'), { force: true });
    const { code, stdout, stderr } = await run(this.at('kvorum.out/prod/apply.sh'), words, {
      env: { ...this.env, ...more },
    });
    const journal = this.terraform.journal().filter(({ name }) => /^prod-(master|worker)-/.test(name));
    const done = journal.filter(({ phase, type }) => phase === 'end' && type === MACHINE);
    const said = stderr.split('\n').filter((line) => line.startsWith('apply.sh: '));
    // Workers are made at once.
    expect(
      mostDown(journal.filter(({ name, action }) => !(name.includes('worker') && action === 'create'))),
    ).toBeLessThan(2);
    expect(this.leftovers).toEqual([]);
    const others = this.terraform.journal().filter(({ phase, type }) => phase === 'end' && type !== MACHINE);
    return {
      ...{ code, said, stdout, done: done.map(({ action, name }) => `${action} ${name}`) },
      others: others.map(({ action, type, name }) => `${action} ${type.split('_').at(-1)} ${name}`),
    };
  }

  /** Files of a run that nobody may find later: plans, and what lets machines go. */
  public get leftovers(): readonly string[] {
    return readdirSync(this.at('cdktf.out'), { recursive: true, encoding: 'utf8' }).filter((path) =>
      /\.tfplan$|_override\.tf\.json$/.test(path),
    );
  }

  /** The masters that the script has asked. */
  public get asked(): string {
    return existsSync(this.at('asked')) ? readFileSync(this.at('asked'), 'utf8') : '';
  }

  public setState(state: 'down' | 'hangs', address: string, isSet: boolean): void {
    if (isSet) writeFileSync(this.at(`${state}-${address}`), '');
    else rmSync(this.at(`${state}-${address}`));
  }

  /** Removes everything. */
  public end(): void {
    this.terraform.stop();
    removeFolder(this.folder);
  }

  private write(app: ClusterApp): void {
    app.synth();
    writeFileSync(this.at('context'), readFileSync(this.at('kvorum.out/prod/ca.crt'), 'base64'));
  }

  private newApp(): ClusterApp {
    const outdirs = { outdir: this.at('dist'), kvorumOutdir: this.at('kvorum.out') };
    const app = new ClusterApp({ ...outdirs, lock: this.at('kvorum.lock.json') });
    return Object.assign(app, { terraformOutdir: this.at('cdktf.out') });
  }
}
