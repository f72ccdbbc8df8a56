import { BashSource, withValues } from '../../core/output/bash-source';
import type { IMachine, IMachinePart } from '../../machine/config/machine';
import { staticPodPlaces } from '../../runbooks/cluster';
// Hosts get parts of these runbooks with their comments, so any edit of those parts is a plan row on running clusters.
import leader from '../../runbooks/steps/leader.sh';
import { restartFunctions } from '../../runbooks/steps/static-pods';
import { SystemdCommand } from '../../systemd/command';
import { SystemdUnit } from '../../systemd/unit';
import type { ClusterPlan } from '../props/cluster-plan';
import runbook from '../runbooks/renew-certificates.sh';
import source from './certificate-renewal.sh';
import { ADMIN_CONFIG, FOLDER, MEMBER_MARK, STATE } from '../facts/paths';

const UNIT = 'kvorum-renew-certificates';
const SCRIPT = `${FOLDER}/renew-certificates.sh`;
/** The time after which systemd ends a run. */
const RUN_SECONDS = 1200;
/** The time after which the other masters take the Lease of a master that has died. It allows for clocks that differ. */
const LEASE_SECONDS = RUN_SECONDS + 600;

/** The timer that renews a master's control-plane certificates before they expire. A Lease lets one master do so at a time. */
export class CertificateRenewal implements IMachinePart {
  /** `certificate-renewal`. */
  public readonly name = 'certificate-renewal';

  public constructor(
    private readonly plan: ClusterPlan,
    private readonly master: string,
  ) {}

  /** Adds the script, its service and the timer. */
  public bind(machine: IMachine): void {
    machine.addFile({ path: SCRIPT, contents: this.script(), mode: 0o644, overwrite: true });
    machine.addUnit(
      new SystemdUnit({
        name: `${UNIT}.service`,
        unit: {
          Description: 'Renew the control-plane certificates if they expire within 90 days',
          After: ['kubelet.service'],
          conditions: [{ test: 'PathExists', value: MEMBER_MARK }],
        },
        service: {
          Type: 'oneshot',
          ExecStart: [SystemdCommand.of(['/bin/bash', SCRIPT])],
          TimeoutStartSec: RUN_SECONDS,
          // A run that is killed may have stopped the control plane.
          Restart: 'on-abnormal',
          RestartSec: 10,
        },
      }),
    );
    machine.addUnit(
      new SystemdUnit({
        name: `${UNIT}.timer`,
        enabled: true,
        unit: { Description: 'Check the control-plane certificates every hour' },
        // The run after a boot restarts the components that an interrupted renewal has stopped.
        timer: { OnBootSec: '30s', OnCalendar: ['hourly'], RandomizedDelaySec: '1min' },
        install: { WantedBy: ['timers.target'] },
      }),
    );
  }

  private script(): string {
    const { props, masters, input } = this.plan;
    const hasEtcd = input.etcd?.external === undefined;
    const pods = `${hasEtcd ? 'etcd ' : ''}kube-apiserver kube-controller-manager kube-scheduler`;
    const steps = new BashSource(runbook);
    const values = {
      pods,
      pki: '/etc/kubernetes/pki',
      stop_etcd: hasEtcd ? 'stop_for_restart etcd' : '',
      restart_functions: restartFunctions(staticPodPlaces()),
      hand_over: '',
      // A timer moves no file that an operator has put among the manifests.
      move_copies: '',
    };
    return withValues(source, {
      host: this.master,
      address: masters.find(({ name }) => name === this.master)!.address,
      programs: props.programs.directory,
      kubeconfig: ADMIN_CONFIG,
      state: STATE,
      has_etcd: String(hasEtcd),
      pods,
      lease_seconds: LEASE_SECONDS,
      hand_over: new BashSource(leader).definition('hand_over', { choice: '{ print $1; exit }' }),
      is_restart_pods: steps.definition('is_restart_pods', values),
      do_restart_pods: steps.definition('do_restart_pods', values),
    });
  }
}
