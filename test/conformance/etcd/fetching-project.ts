/** A synthesized project with an off-cluster backup, on a machine with an empty home folder. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { load } from 'js-yaml';
import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';

import type { Outcome } from '../../judges/run';
import { run } from '../../judges/run';
import { judge } from '../../judges/shared';

export class FetchingProject {
  /** The path of fetch-backup.sh. */
  public readonly script: string;
  /** The variables that a Pod gets from the Secret. */
  public readonly variables: Readonly<Record<string, string>>;

  public constructor(
    private readonly folder: string,
    addBackup: (cluster: MultiMasterCluster) => unknown,
  ) {
    const app = new ClusterApp({ outdir: join(folder, 'dist'), kvorumOutdir: join(folder, 'out'), lock: false });
    const distribution = { name: 'toy', serves: [], bindDistribution: () => ({}) };
    const infrastructure = new ExistingHosts({ masters: [{ name: 'm0', address: '192.0.2.1' }] });
    addBackup(
      new MultiMasterCluster(app, 'prod', { replicas: 1, namespace: 'kube-system', distribution, infrastructure }),
    );
    app.synth();
    this.script = join(folder, 'out/prod/runbooks/fetch-backup.sh');
    const { data } = load(readFileSync(join(folder, 'dist/prod-secrets.k8s.yaml'), 'utf8')) as { data: object };
    this.variables = Object.fromEntries(Object.entries(data).map(([name, value]) => [name, atob(value)]));
  }

  public fetch(...args: readonly string[]): Promise<Outcome> {
    const folders = (['rclone', 'restic', 'age'] as const).map((name) => dirname(judge(name)));
    const PATH = [...folders, '/usr/bin', '/bin'].join(':');
    return run(this.script, args, { env: { PATH, HOME: join(this.folder, 'new home') } });
  }
}
