import { PLAIN_PATH_PATTERN, UNIT_NAME_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import { integer, object, optional, required, text } from '../../core/schema/schema';
import { RunbookCluster } from '../../runbooks/cluster';
import type { RunbookHost } from '../../runbooks/host';
import { HOSTS, NAME, validateCount, validateHost } from '../../runbooks/host';
import type { EtcdVersion } from '../version';
import { VERSION } from '../version';

/** Props of `EtcdRunbooks`. */
export interface EtcdRunbooksProps {
  /**
   * The name of the cluster, which is also the name of its backup folder.
   *
   * @default 'etcd'
   */
  readonly name?: string;
  /** The etcd version. */
  readonly etcd: EtcdVersion;
  /** The hosts of the members. */
  readonly members: readonly RunbookHost[];
  /**
   * The systemd unit that runs etcd on each host.
   *
   * @default etcd.service
   */
  readonly unit?: string;
  /**
   * The data directory on each host.
   *
   * @default /var/lib/etcd
   */
  readonly dataDir?: string;
  /**
   * The folder on each host with ca.crt, peer.crt and peer.key.
   *
   * @default /etc/kubernetes/pki/etcd
   */
  readonly pkiPath?: string;
  /**
   * TCP port for clients.
   *
   * @default 2379
   */
  readonly clientPort?: number;
  /**
   * TCP port for the other members.
   *
   * @default 2380
   */
  readonly peerPort?: number;
}

const PORT = integer({ min: 1, max: 65535 });
const PROPS = object<EtcdRunbooksProps>({
  name: optional(NAME),
  etcd: required(VERSION),
  members: required(HOSTS),
  unit: optional(text(UNIT_NAME_PATTERN)),
  dataDir: optional(text(PLAIN_PATH_PATTERN)),
  pkiPath: optional(text(PLAIN_PATH_PATTERN)),
  clientPort: optional(PORT),
  peerPort: optional(PORT),
});

/** An etcd on separate machines, run by systemd. */
export class EtcdRunbookCluster extends RunbookCluster {
  declare public readonly unit: string;

  /** @throws KV12xx for invalid props, KV8001 for duplicate hosts, KV8002 for an invalid number of members. */
  public constructor(props: EtcdRunbooksProps) {
    const given = checkProps('', PROPS, props, ({ members }) => [
      ...validateCount(members, 'members'),
      ...validateHost(members),
    ]);
    const { name = 'etcd', etcd, members: masters, unit = 'etcd.service', dataDir = '/var/lib/etcd' } = given;
    const { pkiPath = '/etc/kubernetes/pki/etcd', clientPort = 2379, peerPort = 2380 } = given;
    const client = { ca: `${pkiPath}/ca.crt`, certificate: `${pkiPath}/peer.crt`, key: `${pkiPath}/peer.key` };
    super({
      name,
      etcd,
      masters,
      workers: [],
      unit,
      places: { dataDir, ...client, clientPort, peerPort },
      parts: {
        programs: undefined,
        itself: undefined,
        status: {
          columns: [],
          questions: 'look_for etcd',
          verdict: '',
          afterwards: '',
          renewal: [
            "renewal() { tell 'Install new ones: etcd reloads them automatically'; }",
            `put_back() { at "$host" 'systemctl cat ${unit}'; }`,
          ].join('\n'),
        },
      },
    });
  }

  protected override platform(): Readonly<Record<string, unknown>> {
    return {};
  }
}
