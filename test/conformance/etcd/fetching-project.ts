/** A synthesized project with an off-cluster backup, on a machine with an empty home folder. */
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { load } from 'js-yaml';
import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';

import type { Outcome } from '../../judges/run';
import { run } from '../../judges/run';
import { judge } from '../../judges/shared';

export class FetchingProject {
  /** The path of fetch-backup.sh. */
  public readonly script: string;
  private readonly secretsFile: string;

  public constructor(
    private readonly folder: string,
    addBackup: (cluster: MultiMasterCluster) => unknown,
    private readonly options: { name?: string; address?: string; clientFolder?: string } = {},
  ) {
    const { name = 'prod', address = '192.0.2.1' } = options;
    const app = new ClusterApp({ outdir: join(folder, 'dist'), kvorumOutdir: join(folder, 'out'), lock: false });
    const distribution = { name: 'toy', serves: [], bindDistribution: () => ({}) };
    const infrastructure = new ExistingHosts({ masters: [{ name: 'm0', address }] });
    addBackup(
      new MultiMasterCluster(app, name, { replicas: 1, namespace: 'kube-system', distribution, infrastructure }),
    );
    app.synth();
    this.script = join(folder, `out/${name}/runbooks/fetch-backup.sh`);
    this.secretsFile = join(folder, `dist/${name}-secrets.k8s.yaml`);
  }

  /** The variables that a Pod gets from the Secret. */
  public get variables(): Readonly<Record<string, string>> {
    const { data } = load(readFileSync(this.secretsFile, 'utf8')) as { data: object };
    return Object.fromEntries(Object.entries(data).map(([name, value]) => [name, atob(value)]));
  }

  /** Writes what a synth takes from the lock. */
  public setIdentity(identity: string): void {
    writeFileSync(join(dirname(this.script), 'identity.txt'), identity === '' ? '' : `identity ${identity}\n`);
  }

  public fetch(...args: readonly string[]): Promise<Outcome> {
    const folders = (['rclone', 'restic', 'age'] as const).map((name) => dirname(judge(name)));
    const PATH = [this.options.clientFolder ?? [], folders, '/usr/bin', '/bin'].flat().join(':');
    return run(this.script, args, { env: { PATH, TZ: 'Asia/Tokyo', HOME: join(this.folder, 'new home') } });
  }
}
