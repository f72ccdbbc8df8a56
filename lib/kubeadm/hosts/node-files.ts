import type { SecretValue } from '../../core/secrets/secret-value';
import { tidyPem } from '../../core/values/saved-text';
import type { IMachine, IMachinePart } from '../../machine/config/machine';
import type { ComponentFile } from '../configuration/component';
import { discoveryFile } from '../configuration/node-configuration';
import { CA_FILE, DISCOVERY_FILE, PATCHES, SEEDS, SIGNING_CA_FILE } from '../facts/paths';
import type { ClusterPlan } from '../props/cluster-plan';
import { signingCertificate } from '../props/secrets/ca-list';

const OWNER_ONLY = 0o600;
const READABLE = 0o644;

/** Input of `NodeFiles`. */
export interface NodeFilesProps {
  readonly plan: ClusterPlan;
  readonly isMaster: boolean;
  /** The files of the control plane components; none for workers. */
  readonly files: readonly ComponentFile[];
}

/** CAs, keys and configuration files of a host: those that its role needs, and no others. */
export class NodeFiles implements IMachinePart {
  /** `kubernetes-files`. */
  public readonly name = 'kubernetes-files';

  public constructor(private readonly props: NodeFilesProps) {}

  /** Adds the files. */
  public bind(machine: IMachine): void {
    const { plan, isMaster, files } = this.props;
    const { secrets } = plan.props;
    const write = (path: string, contents: string | SecretValue, mode: number): void =>
      machine.addFile({ path, contents, mode, overwrite: true });
    machine.addDirectory({ path: PATCHES, mode: 0o755 });
    // Balancers read it before kubeadm has run.
    write(CA_FILE, secrets.kubernetesCa.certificate, READABLE);
    write(`${SEEDS}/ca.crt`, secrets.kubernetesCa.certificate, READABLE);
    if (isMaster ? plan.hasSigningCa : plan.props.clientCa === 'signing') {
      write(SIGNING_CA_FILE, signingCertificate(secrets), READABLE);
    }
    write(DISCOVERY_FILE, discoveryFile(plan), OWNER_ONLY);
    if (!isMaster) return;
    for (const [path, secret] of masterSecrets(plan))
      write(path, secret, /\.(crt|pub)$/.test(path) ? READABLE : OWNER_ONLY);
    for (const { path, content } of files) write(path, content, componentFileMode(content));
  }
}

/** The mode of a control plane component's file. Only root can read a secret. */
export function componentFileMode(content: string | SecretValue): number {
  return typeof content === 'string' ? READABLE : OWNER_ONLY;
}

/** The folder in which kubeadm keeps certificates. */
const CERTIFICATES = '/etc/kubernetes/pki';

/** The masters' CAs and keys, by path. Files of kubeadm's certificate folder are placed under `SEEDS`. */
function masterSecrets({ props, input }: ClusterPlan): readonly (readonly [path: string, secret: SecretValue])[] {
  const { kubernetesCa, frontProxyCa, etcdCa, serviceAccount } = props.secrets;
  const shared = [
    [`${SEEDS}/ca.key`, kubernetesCa.key],
    [`${SEEDS}/front-proxy-ca.crt`, frontProxyCa.certificate],
    [`${SEEDS}/front-proxy-ca.key`, frontProxyCa.key],
    [`${SEEDS}/sa.pub`, serviceAccount.publicKey],
    [`${SEEDS}/sa.key`, serviceAccount.privateKey],
  ] as const;
  const external = input.etcd?.external;
  const { etcdClient } = props;
  if (external === undefined || etcdClient === undefined) {
    return [...shared, [`${SEEDS}/etcd/ca.crt`, etcdCa.certificate], [`${SEEDS}/etcd/ca.key`, etcdCa.key]];
  }
  const { caFile, certFile, keyFile } = external.clientFiles;
  const seed = (path: string): string =>
    path.startsWith(`${CERTIFICATES}/`) ? `${SEEDS}${path.slice(CERTIFICATES.length)}` : path;
  return [
    ...shared,
    [seed(caFile), etcdClient.ca._tidied(tidyPem)],
    [seed(certFile), etcdClient.certificate._tidied(tidyPem)],
    [seed(keyFile), etcdClient.key._tidied(tidyPem)],
  ];
}
