import { formatUrlHost } from '../../core/values/host';
import { SystemdCommand } from '../../systemd/command';
import { renderUnitInOrder } from '../../systemd/unit';
import type { EtcdVersion } from '../version';

/** The settings of a member. */
export interface MemberSettings {
  /** The etcd version. */
  readonly version: EtcdVersion;
  /** Name of the member. */
  readonly name: string;
  /** The address or name through which others reach it. */
  readonly address: string;
  /** The IP address to listen on. */
  readonly listenAddress: string;
  /** All members, `NAME=URL,...`. */
  readonly initialCluster: string;
  /** Whether the member forms a new cluster or joins an existing one. */
  readonly state: 'new' | 'existing';
  /** The token of the cluster. */
  readonly token: string;
  /** The TCP ports. */
  readonly ports: { readonly client: number; readonly peer: number; readonly metrics: number };
  /** The data directory. */
  readonly dataDir: string;
  /** The folder with ca.crt, server.crt, server.key, peer.crt and peer.key. */
  readonly pkiPath: string;
  /** The maximum size of the database in bytes. */
  readonly quotaBytes?: number;
  /** Names and addresses that the server certificate must contain. */
  readonly serverSans: readonly string[];
}

/** A member of an external etcd: its systemd unit or static Pod. */
export class EtcdMember {
  /** Name of the member. */
  public readonly name: string;
  /** The address or name through which others reach it. */
  public readonly address: string;
  /** The names and addresses that its server certificate must contain. */
  public readonly serverSans: readonly string[];

  /** @internal */
  public constructor(private readonly settings: MemberSettings) {
    this.name = settings.name;
    this.address = settings.address;
    this.serverSans = settings.serverSans;
  }

  /** The names and addresses that its peer certificate must contain. */
  public get peerSans(): readonly string[] {
    return [this.address, this.name];
  }

  /** The URL for clients. */
  public get clientUrl(): string {
    return `https://${formatUrlHost(this.address)}:${this.settings.ports.client}`;
  }

  /** The URL for the other members. */
  public get peerUrl(): string {
    return `https://${formatUrlHost(this.address)}:${this.settings.ports.peer}`;
  }

  /** The arguments of etcd. */
  public get arguments(): readonly string[] {
    const { version, name, listenAddress, dataDir, pkiPath, ports, initialCluster, state, token, quotaBytes } =
      this.settings;
    return [
      `--name=${name}`,
      `--data-dir=${dataDir}`,
      `--listen-client-urls=https://${formatUrlHost(listenAddress)}:${ports.client}`,
      `--advertise-client-urls=${this.clientUrl}`,
      `--listen-peer-urls=https://${formatUrlHost(listenAddress)}:${ports.peer}`,
      `--initial-advertise-peer-urls=${this.peerUrl}`,
      `--initial-cluster=${initialCluster}`,
      `--initial-cluster-state=${state}`,
      `--initial-cluster-token=${token}`,
      // Without this CA, the server would trust the system CAs.
      `--trusted-ca-file=${pkiPath}/ca.crt`,
      '--client-cert-auth=true',
      `--cert-file=${pkiPath}/server.crt`,
      `--key-file=${pkiPath}/server.key`,
      `--peer-trusted-ca-file=${pkiPath}/ca.crt`,
      '--peer-client-cert-auth=true',
      `--peer-cert-file=${pkiPath}/peer.crt`,
      `--peer-key-file=${pkiPath}/peer.key`,
      `--listen-metrics-urls=http://127.0.0.1:${ports.metrics}`,
      ...(quotaBytes === undefined ? [] : [`--quota-backend-bytes=${quotaBytes}`]),
      ...version.serverFlags,
    ];
  }

  /**
   * Renders a systemd unit.
   *
   * @param program The binary on the host, an absolute path without spaces or quotes.
   * @throws KV5661 for a path that systemd cannot run.
   */
  public systemdUnit(program: string): string {
    return renderUnitInOrder({
      name: 'etcd.service',
      unit: {
        Description: `etcd member ${this.name}`,
        Wants: ['network-online.target'],
        After: ['network-online.target'],
      },
      service: {
        // etcd reports ready only with a quorum, so the first member of a new cluster waits for the others.
        Type: 'notify',
        TimeoutStartSec: 'infinity',
        ExecStart: [SystemdCommand.of([program, ...this.arguments])],
        // A removed member exits with 0 and stays down; a failed one is restarted.
        Restart: 'on-failure',
        RestartSec: '5s',
        LimitNOFILE: 65536,
        more: [
          { name: 'OOMScoreAdjust', value: '-900' },
          { name: 'UMask', value: '0077' },
          { name: 'NoNewPrivileges', value: 'true' },
          { name: 'ProtectSystem', value: 'full' },
          { name: 'PrivateTmp', value: 'true' },
        ],
      },
      install: { WantedBy: ['multi-user.target'] },
    });
  }

  /**
   * The manifest of a static Pod, for the folder that the kubelet of the host watches.
   *
   * @param image The image with etcd.
   */
  public staticPod(image: string): Readonly<Record<string, unknown>> {
    const { dataDir, pkiPath, ports } = this.settings;
    const health = (more: object): object => ({
      httpGet: { host: '127.0.0.1', path: '/health?serializable=true', port: ports.metrics, scheme: 'HTTP' },
      periodSeconds: 10,
      timeoutSeconds: 15,
      ...more,
    });
    return {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'etcd', namespace: 'kube-system', labels: { component: 'etcd', tier: 'control-plane' } },
      spec: {
        hostNetwork: true,
        priorityClassName: 'system-node-critical',
        priority: 2_000_001_000,
        securityContext: { seccompProfile: { type: 'RuntimeDefault' } },
        containers: [
          {
            name: 'etcd',
            image,
            imagePullPolicy: 'IfNotPresent',
            command: ['etcd', ...this.arguments],
            resources: { requests: { cpu: '100m', memory: '100Mi' } },
            startupProbe: health({ failureThreshold: 24, initialDelaySeconds: 10 }),
            livenessProbe: health({ failureThreshold: 8 }),
            volumeMounts: [
              { name: 'data', mountPath: dataDir },
              { name: 'pki', mountPath: pkiPath, readOnly: true },
            ],
          },
        ],
        volumes: [
          { name: 'data', hostPath: { path: dataDir, type: 'DirectoryOrCreate' } },
          { name: 'pki', hostPath: { path: pkiPath, type: 'Directory' } },
        ],
      },
    };
  }
}
