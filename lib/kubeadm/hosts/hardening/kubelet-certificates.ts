import { ApiObject } from 'cdk8s';
import type { Construct } from 'constructs';

import { withValues } from '../../../core/output/bash-source';
import type { IMachine, IMachinePart } from '../../../machine/config/machine';
import type { PlannedHost } from '../../../roles/plans';
import { SystemdCommand } from '../../../systemd/command';
import { SystemdUnit } from '../../../systemd/unit';
import { ADMIN_CONFIG, FOLDER } from '../../facts/paths';
import type { ClusterPlan } from '../../props/cluster-plan';
import { usesInstaller } from '../../props/installed-hosts';
import approveKubelets from './approve-kubelets.sh';

const NAME = 'kvorum-approve-kubelets';
const SCRIPT = `${FOLDER}/approve-kubelets.sh`;
const HOSTS_FILE = `${FOLDER}/planned-hosts`;
const CONFIG_MAP = 'kvorum-planned-hosts';

/** The timer on each master that approves the serving certificates of planned hosts. */
export class KubeletApproval implements IMachinePart {
  /** `kubelet-approval`. */
  public readonly name = 'kubelet-approval';

  public constructor(private readonly plan: ClusterPlan) {}

  /** Adds the timer, its script and the list of hosts. */
  public bind(machine: IMachine): void {
    const script = withValues(approveKubelets, {
      programs: this.plan.props.programs.directory,
      kubeconfig: ADMIN_CONFIG,
      hosts_file: HOSTS_FILE,
      config_map: CONFIG_MAP,
    });
    machine.addFile({ path: SCRIPT, contents: script, mode: 0o644, overwrite: true });
    machine.addFile({ path: HOSTS_FILE, contents: renderHosts(hostsInFile(this.plan)), mode: 0o644, overwrite: true });
    machine.addUnit(
      new SystemdUnit({
        name: `${NAME}.service`,
        unit: {
          Description: 'Approve the serving certificates of planned kubelets',
          conditions: [{ test: 'PathExists', value: ADMIN_CONFIG }],
        },
        service: {
          Type: 'oneshot',
          ExecStart: [SystemdCommand.of(['/bin/sh', SCRIPT])],
          more: [{ name: 'LogLevelMax', value: 'notice' }],
        },
      }),
    );
    machine.addUnit(
      new SystemdUnit({
        name: `${NAME}.timer`,
        enabled: true,
        unit: { Description: 'Look for certificate requests of kubelets' },
        // `kubectl logs` and `kubectl exec` fail on a new node until its request is approved.
        timer: { OnCalendar: ['*-*-* *:*:00/20'], AccuracySec: 10 },
        install: { WantedBy: ['timers.target'] },
      }),
    );
  }
}

/** Publishes the planned hosts for masters that no installer updates. Nodes cannot write ConfigMaps. */
export function addPlannedHosts(chart: Construct, plan: ClusterPlan): void {
  if (plan.hardening === undefined || usesInstaller(plan)) return;
  new ApiObject(chart, 'planned-hosts', {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: CONFIG_MAP, namespace: 'kube-system' },
    data: { hosts: renderHosts(plan.hosts) },
  });
}

/** A master that boots from Ignition reads the ConfigMap, so a new worker need not change its config. */
function hostsInFile(plan: ClusterPlan): readonly PlannedHost[] {
  const listsWorkers = plan.props.hostsFile === 'all' || usesInstaller(plan);
  return listsWorkers ? plan.hosts : plan.hosts.filter(({ role }) => role === 'master');
}

function renderHosts(hosts: readonly PlannedHost[]): string {
  return hosts.map(({ name, address }) => `${name} ${address.ifFixed ?? ''}\n`).join('');
}
