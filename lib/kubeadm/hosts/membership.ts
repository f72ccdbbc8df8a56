import type { SecretValue } from '../../core/secrets/secret-value';
import type { IMachine, IMachinePart } from '../../machine/config/machine';
import type { PlannedHost } from '../../roles/plans';
import { SystemdCommand } from '../../systemd/command';
import { SystemdUnit } from '../../systemd/unit';
import type { SystemdSections } from '../../systemd/unit-props';
import type { ControlPlane } from '../configuration/cluster-configuration';
import { initConfiguration, joinConfiguration } from '../configuration/node-configuration';
import { FOLDER, JOIN_FILE, KUBEADM_FILE, MEMBER_MARK } from '../facts/paths';
import type { ClusterPlan } from '../props/cluster-plan';
import { apiUrl } from '../props/cluster-plan';
import type { ScriptInput } from './join-script';
import { initScript, joinScript } from './join-script';

const OWNER_ONLY = 0o600;
const READABLE = 0o644;

/** Input of `Membership`. */
export interface MembershipProps {
  readonly plan: ClusterPlan;
  readonly host: PlannedHost;
  readonly controlPlane: ControlPlane;
}

/** The unit that makes a host a cluster member: `kvorum-init` on the first master during bootstrap, otherwise `kvorum-join`. */
export class Membership implements IMachinePart {
  /** `cluster-membership`. */
  public readonly name = 'cluster-membership';
  /** The kubeadm configuration: the host's `kubeadm.yaml`. */
  public readonly configuration: string | SecretValue;
  /** The unit. */
  public readonly unit: string;
  private readonly isInit: boolean;

  public constructor(private readonly props: MembershipProps) {
    const { plan, host, controlPlane } = props;
    this.isInit = plan.props.phase === 'bootstrap' && plan.firstMaster.name === host.name;
    this.configuration = this.isInit ? initConfiguration(plan, host, controlPlane) : joinConfiguration(plan, host);
    this.unit = this.isInit ? 'kvorum-init.service' : 'kvorum-join.service';
  }

  /** Adds the unit, its script and the kubeadm configuration. */
  public bind(machine: IMachine): void {
    const { plan, host } = this.props;
    const input: ScriptInput = { plan, host: host.name, isMaster: host.role === 'master' };
    const write = (path: string, contents: string | SecretValue, mode: number): void =>
      machine.addFile({ path, contents, mode, overwrite: true });
    write(KUBEADM_FILE, this.configuration, this.isInit ? OWNER_ONLY : READABLE);
    write(`${FOLDER}/join.sh`, joinScript(input, waitsFor(plan, host)), READABLE);
    if (this.isInit) {
      write(`${FOLDER}/init.sh`, initScript(input, KUBEADM_FILE), READABLE);
      write(JOIN_FILE, joinConfiguration(plan, host), READABLE);
    }
    machine.addUnit(new SystemdUnit({ name: this.unit, enabled: true, ...this.sections() }));
  }

  private sections(): SystemdSections {
    const { plan } = this.props;
    const { runtime } = plan.props;
    const needed = ['network-online.target', runtime.unit];
    return {
      unit: {
        Description: this.isInit ? 'Make the Kubernetes cluster' : 'Join the Kubernetes cluster',
        Wants: needed,
        After: [...needed, 'haproxy.service', 'time-sync.target'],
        StartLimitIntervalSec: 0,
        conditions: [{ test: 'PathExists', value: MEMBER_MARK, not: true }],
      },
      service: {
        Type: 'oneshot',
        RemainAfterExit: true,
        ExecStart: [SystemdCommand.of(['/bin/sh', `${FOLDER}/${this.isInit ? 'init' : 'join'}.sh`])],
        Restart: 'on-failure',
        RestartSec: 15,
      },
      install: { WantedBy: ['multi-user.target'] },
    };
  }
}

/**
 * The API server that must be ready before a host joins. During bootstrap, masters join one at a time, because etcd
 * adds one member at a time.
 */
function waitsFor({ props, masters, endpoint }: ClusterPlan, host: PlannedHost): string {
  const before = masters[masters.findIndex(({ name }) => name === host.name) - 1];
  return props.phase === 'bootstrap' && before !== undefined
    ? apiUrl(before.address)
    : apiUrl(endpoint.host, endpoint.port);
}
