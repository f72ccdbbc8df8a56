import { toYaml } from '../../core/output/yaml';
import type { Construct } from 'constructs';

import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { Findings } from '../../core/errors/findings';
import { show } from '../../core/errors/format';
import { OutputFile } from '../../core/output/output-file';
import { checkProps } from '../../core/schema/props';
import { formatUrlHost, isIpAddress, isSameHost } from '../../core/values/host';
import { REPLICAS } from '../../topology/quorum';
import { ETCD } from '../codes';
import { EtcdConnection } from '../connection';
import { validateEtcdImage, warnOfPatch } from '../image';
import { setEtcdQuota } from '../quota';
import type { EtcdVersion } from '../version';
import type { EtcdLoadBalancer, ExternalEtcdMember, ExternalEtcdProps } from './external-props';
import { EXTERNAL_PROPS } from './external-props';
import type { MemberSettings } from './member';
import { EtcdMember } from './member';
import { validateCertificate, validateDeclaredSan } from './member-certificate';
import type { MemberForm } from './member-form';

export type { EtcdLoadBalancer, ExternalEtcdMember, ExternalEtcdProps } from './external-props';

/**
 * An etcd on dedicated machines: the files of each member, and the connection for API servers. This is a value, not a
 * construct: `addFiles` writes the files, `connection` has the settings for a control plane.
 */
export class ExternalEtcd {
  /** The members, in the order in which they were given. */
  public readonly members: readonly EtcdMember[];
  /** The connection for API servers. */
  public readonly connection: EtcdConnection;
  private readonly form: MemberForm;
  private readonly version: EtcdVersion;

  /**
   * @throws KV12xx for invalid props, KV4503 for an image of another version, KV4541 to KV4545 for members that do
   * not form a sound cluster.
   */
  public constructor(props: ExternalEtcdProps) {
    const given = checkProps('', EXTERNAL_PROPS, props, validateValue);
    const { version, members, token, form, state = 'new', loadBalancer, quotaBytes, clientFiles } = given;
    const { dataDir = '/var/lib/etcd', pkiPath = '/etc/kubernetes/pki/etcd' } = given;
    const ports = portsOf(given);
    const initialCluster = members.map((m) => `${m.name}=https://${formatUrlHost(m.address)}:${ports.peer}`).join(',');
    this.form = form;
    this.version = version;
    this.members = members.map(
      (member) =>
        new EtcdMember({
          version,
          token,
          dataDir,
          pkiPath,
          ports,
          initialCluster,
          quotaBytes,
          name: member.name,
          address: member.address,
          state: member.state ?? state,
          listenAddress: member.listenAddress ?? (isIpAddress(member.address) ? member.address : '0.0.0.0'),
          serverSans: member.serverSans ?? [...memberAddresses(member, loadBalancer), member.name],
        }),
    );
    const balancer = loadBalancer && `https://${formatUrlHost(loadBalancer.host)}:${loadBalancer.port ?? CLIENT_PORT}`;
    const places = members.map(({ address, zone }) => ({ address, ...(zone !== undefined && { zone }) }));
    const urlsSayAll = balancer === undefined && members.every(({ zone }) => zone === undefined);
    this.connection = new EtcdConnection({
      endpoints: balancer === undefined ? this.members.map((m) => m.clientUrl) : [balancer],
      clientFiles,
      version,
      ...(!urlsSayAll && { members: places }),
    });
    setEtcdQuota(this.connection, () => quotaBytes);
  }

  /**
   * Creates an output file for each member, `FOLDER/NAME/etcd.service` or `FOLDER/NAME/etcd.yaml`.
   *
   * @param scope The construct that the files belong to.
   * @param folder A path below the output folder, for example `prod/etcd`.
   */
  public addFiles(scope: Construct, folder: string): void {
    const { program, image } = this.form;
    for (const member of this.members) {
      const [file, content] =
        program === undefined
          ? ['etcd.yaml', toYaml(member.staticPod(image ?? ''))]
          : ['etcd.service', member.systemdUnit(program)];
      new OutputFile(scope, `etcd-${member.name}`, { path: `${folder}/${member.name}/${file}`, content });
    }
    const { name, patch } = warnOfPatch(scope, this.version, image);
    if (patch === undefined && !this.version.isAtLeast('3.6')) {
      Findings.of(scope).report(ETCD.unknownPatch, {
        message: `the patch version of ${name} is not set, so it cannot be checked for known bugs`,
        property: 'version',
      });
    }
    if (this.members.length > 1) return;
    Findings.of(scope).report(ETCD.singleMember, { message: `${this.members[0]?.name} is the only member` });
  }
}

type Ports = MemberSettings['ports'];

const CLIENT_PORT = 2379;

function portsOf({ clientPort = CLIENT_PORT, peerPort = 2380, metricsPort = 2381 }: ExternalEtcdProps): Ports {
  return { client: clientPort, peer: peerPort, metrics: metricsPort };
}

/** Names and addresses under which clients reach a member. */
function memberAddresses(member: ExternalEtcdMember, balancer: EtcdLoadBalancer | undefined): readonly string[] {
  return [member.address, ...(balancer === undefined ? [] : [balancer.host])];
}

const MOST_MEMBERS = 7;

function validateValue(props: ExternalEtcdProps): readonly Diagnostic[] {
  const { version, members, token, form } = props;
  const problems: Diagnostic[] = [];
  if (!REPLICAS.includes(members.length as never)) {
    const message =
      members.length > MOST_MEMBERS
        ? `${members.length} members are too many`
        : `${members.length} is an even number of members`;
    const details = { message, property: 'members', given: `${members.length} members`, allowed: '1, 3, 5, 7' };
    problems.push({ type: ETCD.memberCount, details });
  }
  for (const key of ['name', 'address'] as const) {
    members.forEach((member, i) => {
      const first = members.findIndex((other) => isSameHost(other[key], member[key]));
      if (first === i) return;
      const message = `the ${key} is used by members[${first}] already`;
      problems.push({
        type: ETCD.duplicateMember,
        details: { message, property: `members[${i}].${key}`, given: show(member[key]) },
      });
    });
  }
  if (/^etcd-cluster(-1)?$/.test(token)) {
    const message = "the token is etcd's default token";
    problems.push({ type: ETCD.sharedToken, details: { message, property: 'token', given: show(token) } });
  }
  if (form.image !== undefined) problems.push(...validateEtcdImage(form.image, 'form.image', version));
  const { client, peer, metrics } = portsOf(props);
  if (new Set([client, peer, metrics]).size < 3) {
    const message = 'two ports of a member are the same';
    const details = { message, given: `clientPort ${client}, peerPort ${peer}, metricsPort ${metrics}` };
    problems.push({ type: CORE.duplicateItem, details });
  }
  return [...problems, ...members.flatMap((member, i) => validateSan(member, props.loadBalancer, `members[${i}]`))];
}

function validateSan(
  member: ExternalEtcdMember,
  balancer: EtcdLoadBalancer | undefined,
  at: string,
): readonly Diagnostic[] {
  const { address, serverCertificate, peerCertificate, serverSans } = member;
  const names = memberAddresses(member, balancer);
  return [
    ...(serverSans === undefined ? [] : validateDeclaredSan(serverSans, names, `${at}.serverSans`)),
    ...(serverCertificate === undefined
      ? []
      : validateCertificate(serverCertificate, names, `${at}.serverCertificate`)),
    ...(peerCertificate === undefined ? [] : validateCertificate(peerCertificate, [address], `${at}.peerCertificate`)),
  ];
}
