/** A user who follows the Yandex Cloud tutorial on a new laptop, outside the cloud's network. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import type { CloudAccount } from '../../judges/fake-cloud/account';
import { FAKE_CLOUD_JUDGES, FOLDER_ID } from '../../judges/fake-cloud/account';
import type { JourneyOptions, Step } from '../describe-journey';
import { describeSteps } from '../describe-journey';
import { write } from '../files';
import type { Host } from '../host';
import { Journey } from '../journey';
import { nameForSuite } from '../lab';
import type { LabRelease } from '../releases';
import { deployEcho } from '../traffic';
import { CloudLab } from './lab';

export const CLOUD_TUTORIAL = 'start/yandex-cloud.md';
/** The network in `operators`. It has the operator's first address, but not `OUTSIDE_OPERATORS`. */
export const OPERATORS = '192.0.2.0/25';
export const OUTSIDE_OPERATORS = '192.0.2.200';

/** Like `describeJourney`, in a cloud lab. */
export function describeCloudJourney(
  name: string,
  options: JourneyOptions,
  define: (journey: CloudJourney, step: Step) => void,
): void {
  const judges = [...FAKE_CLOUD_JUDGES, ...(options.judges ?? [])];
  describeSteps(name, () => new CloudJourney(name), { ...options, judges }, define);
}

export class CloudJourney extends Journey {
  declare public readonly lab: CloudLab;
  protected override readonly installer = 'kvorum.out/prod/hosts/apply.sh';

  public constructor(name: string) {
    super(name, new CloudLab(nameForSuite(name)));
  }

  /** The cloud's state, and its console. */
  public get cloud(): CloudAccount {
    return this.lab.cloud;
  }

  /** The public address of the API's load balancer. */
  public get apiAddress(): string {
    return this.cloud.world.find('NetworkLoadBalancer', 'prod-api').listeners[0].address;
  }

  public override async start(releases?: readonly LabRelease[]): Promise<void> {
    await super.start(releases);
    this.lab.ssh.useStockSettings();
    write(join(this.lab.home, '.ssh/id_ed25519.pub'), readFileSync(this.lab.ssh.publicKey));
  }

  /** Creates the program and the keys as the tutorial does, and enters the user's values. It has three workers, too many for a lab. */
  public override async init(options = ''): Promise<void> {
    await this.reader.follow(CLOUD_TUTORIAL, 'Create the program', (text) => text.replace('--yes', `--yes ${options}`));
    this.edit([/operators = .*/, `operators = ['${OPERATORS}'];`], [/folderId = .*/, `folderId = '${FOLDER_ID}';`]);
  }

  /** The lab's host for a host of the program. */
  public hostOf(name: string): Host {
    return this.lab.host(this.cloud.world.instance(`prod-${name}`).hostname);
  }

  /** Starts the Pods for the traffic check. They also run on masters. */
  public deployEcho(): Promise<void> {
    return deployEcho(this.lab, this.kubeconfig);
  }

  /** Machines die at the same moment, and lose their boot disks. The cloud still lists them as running, and keeps their etcd disks. */
  public loseMachines(...names: readonly string[]): Promise<void> {
    return this.lab.loseHosts(names.map((name) => this.cloud.world.instance(name).hostname));
  }

  protected override nodeOf({ instanceId }: Host): string {
    return this.cloud.world.instance(instanceId).name.replace(/^prod-/, '');
  }

  protected override get packages(): readonly string[] {
    return [...super.packages, 'cdktf'];
  }
}
