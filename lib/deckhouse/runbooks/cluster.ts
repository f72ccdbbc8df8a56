import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { SUBDOMAIN_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import { list, object, optional, required, text } from '../../core/schema/schema';
import type { EtcdVersion } from '../../etcd/version';
import { VERSION } from '../../etcd/version';
import { BashFile } from '../../runbooks/bash-file';
import type { ScriptParts } from '../../runbooks/cluster';
import { newerReleaseNotice, RunbookCluster, STATIC_POD } from '../../runbooks/cluster';
import { OPERATIONS } from '../../runbooks/codes';
import type { RunbookHost } from '../../runbooks/host';
import { HOST, HOSTS, NAME, validateCount, validateHost } from '../../runbooks/host';
import { NODES } from '../../runbooks/status/nodes';
import type { RunbookText } from '../../runbooks/text';
import { NEWEST_MINOR } from '../known-releases';
import { releaseHas } from '../release-features';
import source from './status.sh';

/** Props of `StaticDeckhouseRunbooks` and `CloudDeckhouseRunbooks`. */
export interface DeckhouseRunbooksProps {
  /**
   * The cluster's name, which is also the name of its backup folder.
   *
   * @default 'cluster'
   */
  readonly name?: string;
  /** The Deckhouse release, for example `1.76`. */
  readonly release: string;
  /** The etcd version: 3.6 from Deckhouse 1.71, 3.5 before. */
  readonly etcd: EtcdVersion;
  /** The masters. Each has an etcd member. In a cloud their addresses are not used: scripts read them from the API at run time. */
  readonly masters: readonly RunbookHost[];
  /**
   * The etcd arbiter of a cluster with two masters: a node with the third etcd member and no other control plane
   * component. From release 1.75 on.
   *
   * @default - there is none
   */
  readonly arbiter?: RunbookHost;
  /**
   * The workers.
   *
   * @default - the runbooks list no workers
   */
  readonly workers?: readonly RunbookHost[];
  /**
   * The masters without a StaticInstance, and the arbiter if it has none: they were set up by dhctl or by hand.
   * Runbooks do not remove them.
   *
   * @default - the first one
   */
  readonly bootstrapped?: readonly string[];
  /**
   * The address of the Deckhouse images, for example `registry.example.org/deckhouse/ee`. In a cloud, scripts run the
   * installer from there.
   *
   * @default - the public registry, with the edition that the cluster runs
   */
  readonly repository?: string;
  /**
   * The SSH public key of the machines in a cloud. Scripts give dhctl the matching private key, from a file or the agent.
   *
   * @default - dhctl gets the key files that ssh would try, or else the agent
   */
  readonly sshPublicKey?: string;
}

const PROPS = object<DeckhouseRunbooksProps>({
  name: optional(NAME),
  release: required(text({ pattern: /^1\.\d{2,3}$/, form: 'a release such as 1.76' })),
  etcd: required(VERSION),
  masters: required(HOSTS),
  arbiter: optional(HOST),
  workers: optional(HOSTS),
  bootstrapped: optional(list(text(SUBDOMAIN_PATTERN))),
  repository: optional(text()),
  sshPublicKey: optional(text()),
});

/** The notice for a release that is newer than the runbooks were written for. */
export function noticeFor(release: string): RunbookText | undefined {
  return newerReleaseNotice('Deckhouse', release, NEWEST_MINOR);
}

/** A Deckhouse cluster. Each master has an etcd member, as a static Pod, and so has the arbiter. */
export class DeckhouseRunbookCluster extends RunbookCluster {
  /** Its release: `1.76`. */
  public readonly release: string;
  /** The masters and the arbiter that have no StaticInstance. */
  public readonly bootstrapped: readonly string[];
  /** The address of the Deckhouse images; undefined for the public registry. */
  public readonly repository: string | undefined;
  /** The SSH public key of the machines in a cloud, if it is known. */
  public readonly sshPublicKey: string | undefined;

  /**
   * @param machines Where the machines come from. `cloud`: dhctl creates them.
   * @throws KV12xx for invalid props, KV8001 for duplicate hosts, KV8002 for a number of masters that is invalid for
   * etcd, KV8004 for an arbiter that the release does not support, KV8101 for a `bootstrapped` that is not a master.
   */
  public constructor(
    props: DeckhouseRunbooksProps,
    private readonly machines: 'static' | 'cloud',
  ) {
    const given = checkProps('', PROPS, props, (all) => [
      ...(all.arbiter === undefined ? validateCount(all.masters, 'masters') : validateArbiter(all)),
      ...validateHost([...membersOf(all), ...(all.workers ?? [])]),
      ...(all.bootstrapped ?? [])
        .filter((name) => !membersOf(all).some((host) => host.name === name))
        .map((name) => problem(OPERATIONS.unknownHost, 'bootstrapped', 'no master has this name', { given: name })),
    ]);
    const { name = 'cluster', release, etcd, arbiter, workers = [] } = given;
    const masters = membersOf(given);
    const parts = buildScriptParts(machines, release, arbiter?.name, workers);
    super({ name, etcd, masters, workers, places: STATIC_POD, arbiter: arbiter?.name, parts });
    this.release = release;
    this.repository = given.repository;
    this.sshPublicKey = given.sshPublicKey;
    this.bootstrapped = given.bootstrapped ?? given.masters.slice(0, 1).map((host) => host.name);
  }

  protected override platform(): Readonly<Record<string, unknown>> {
    const { release, machines, bootstrapped, arbiter } = this;
    return { deckhouse: { release, machines, bootstrapped, ...(arbiter === undefined ? {} : { arbiter }) } };
  }
}

function membersOf({ masters, arbiter }: DeckhouseRunbooksProps): readonly RunbookHost[] {
  return arbiter === undefined ? masters : [...masters, arbiter];
}

function validateArbiter({ release, masters }: DeckhouseRunbooksProps): readonly Diagnostic[] {
  const count = `${masters.length}`;
  return [
    ...(masters.length === 2
      ? []
      : [
          problem(OPERATIONS.count, 'masters', `the cluster has ${count} masters and an arbiter`, {
            given: count,
            allowed: '2',
          }),
        ]),
    ...(releaseHas(release, 'etcdArbiter')
      ? []
      : [problem(OPERATIONS.noArbiter, 'arbiter', `Deckhouse ${release} has no arbiter`, { given: release })]),
  ];
}

const BASH = new BashFile(source);

function buildScriptParts(
  machines: 'static' | 'cloud',
  release: string,
  arbiter: string | undefined,
  workers: readonly RunbookHost[],
): ScriptParts {
  const isStatic = machines === 'static';
  const ask_for_nodes = NODES.lines('ask_for_nodes');
  return {
    notice: noticeFor(release),
    programs: '/opt/deckhouse/bin:/proc/$(pgrep -o -x etcd)/root/usr/bin',
    curl: 'd8-curl',
    itself: isStatic
      ? undefined
      : {
          name: 'cat /var/lib/bashible/discovered-node-name 2> /dev/null || uname -n',
          address: 'cat /var/lib/bashible/discovered-node-ip',
        },
    status: {
      columns: ['api', 'kubelet', 'queue'],
      questions: [
        ...(arbiter === undefined ? [] : [BASH.lines('end_for_arbiter', { arbiter })]),
        BASH.lines('questions', { ask_for_nodes }),
        ...(isStatic ? [BASH.lines('ask_for_reserve')] : []),
      ].join('\n'),
      verdict: `${BASH.lines('check_queue')}\n${BASH.lines('check_bashible')}`,
      clusterQuestions: `${BASH.lines('ask_for_groups')}\n${BASH.lines('ask_for_keys')}`,
      workerQuestions: BASH.lines('ask_for_bashible'),
      workerVerdict: BASH.lines('check_bashible'),
      afterwards: [
        BASH.lines(isStatic ? 'lost_static_worker' : 'lost_cloud_worker'),
        NODES.lines('unready'),
        NODES.lines('check_nodes', { workers: workers.map(({ name }) => name).join(' '), of_each: '' }),
        // A master in a cloud has no StaticInstance. Without a Node it has no address either, and is reported as lost.
        BASH.lines('check_missing_nodes', { static_masters: isStatic ? '$masters' : '' }),
        BASH.lines('check_groups'),
        BASH.lines('check_keys'),
        ...(isStatic ? [BASH.lines('check_reserve')] : []),
      ].join('\n'),
      renewal: BASH.lines('renewal', {
        restore_manifest: BASH.lines(
          releaseHas(release, 'controlPlaneNodes') ? 'copy_manifest_back' : 'write_manifest_again',
        ),
      }),
    },
  };
}
