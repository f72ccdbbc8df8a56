import { withValues } from '../../core/output/bash-source';
import type { IMachine, IMachinePart } from '../../machine/config/machine';
import { SystemdCommand } from '../../systemd/command';
import { SystemdUnit } from '../../systemd/unit';
import { tokenConfiguration } from '../configuration/node-configuration';
import { ADMIN_CONFIG, FOLDER, NETWORK_FILE, NETWORK_MARK, TOKEN_FILE } from '../facts/paths';
import type { ClusterPlan } from '../props/cluster-plan';
import { usesInstaller } from '../props/installed-hosts';
import awaitJoins from './await-joins.sh';
import renewToken from './renew-token.sh';

/** The unit that applies the Pod network manifest once, on the master that creates the cluster. */
export class NetworkManifest implements IMachinePart {
  /** `pod-network`. */
  public readonly name = 'pod-network';

  public constructor(private readonly plan: ClusterPlan) {}

  /** Adds the unit, and the manifest if the program provides its text. */
  public bind(machine: IMachine): void {
    const { network, programs } = this.plan.props;
    const { text, path = NETWORK_FILE } = network;
    if (text !== undefined) machine.addFile({ path, contents: text, mode: 0o644, overwrite: true });
    // The CRDs of some Pod networks are too large for the annotation that client-side apply writes.
    const words = ['apply', '--server-side', '--force-conflicts', `--filename=${path}`];
    const apply = [`${programs.directory}/kubectl`, `--kubeconfig=${ADMIN_CONFIG}`, ...words];
    machine.addUnit(
      new SystemdUnit({
        name: 'kvorum-network.service',
        enabled: true,
        unit: {
          Description: 'Apply the manifest of the Pod network',
          After: ['kvorum-init.service'],
          StartLimitIntervalSec: 0,
          conditions: [{ test: 'PathExists', value: NETWORK_MARK, not: true }],
        },
        service: {
          Type: 'oneshot',
          RemainAfterExit: true,
          ExecStart: [SystemdCommand.of(apply)],
          ExecStartPost: [SystemdCommand.of(['/usr/bin/touch', NETWORK_MARK])],
          Restart: 'on-failure',
          RestartSec: 10,
        },
        install: { WantedBy: ['multi-user.target'] },
      }),
    );
  }
}

/** The unit that makes the bootstrap token valid for another day, and its timer while hosts may join. */
export class BootstrapToken implements IMachinePart {
  /** `bootstrap-token`. */
  public readonly name = 'bootstrap-token';

  public constructor(private readonly plan: ClusterPlan) {}

  /** Adds the unit, the timer and the token. */
  public bind(machine: IMachine): void {
    const { phase, acceptJoins, programs } = this.plan.props;
    const script = `${FOLDER}/token.sh`;
    machine.addFile({ path: TOKEN_FILE, contents: tokenConfiguration(this.plan), mode: 0o600, overwrite: true });
    machine.addFile({ path: script, contents: tokenScript(programs.directory), mode: 0o644, overwrite: true });
    machine.addUnit(
      new SystemdUnit({
        name: 'kvorum-token.service',
        unit: {
          Description: 'Make the bootstrap token valid for another day',
          conditions: [{ test: 'PathExists', value: ADMIN_CONFIG }],
        },
        // Restarts on failure, because the old token is already deleted when creating the new one fails.
        service: {
          Type: 'oneshot',
          ExecStart: [SystemdCommand.of(['/bin/sh', script])],
          Restart: 'on-failure',
          RestartSec: 30,
        },
      }),
    );
    if (acceptJoins === true) machine.addUnit(tokenTimer('kvorum-token.timer'));
    // apply.sh creates its own tokens. Hosts that boot from Ignition may join at any time, and have only this token.
    if (acceptJoins === undefined && phase === 'bootstrap' && !usesInstaller(this.plan)) this.renewUntilJoined(machine);
  }

  private renewUntilJoined(machine: IMachine): void {
    const { props, hosts } = this.plan;
    const script = `${FOLDER}/await-joins.sh`;
    const contents = awaitJoins
      .replace('@kubectl@', `${props.programs.directory}/kubectl`)
      .replace('@hosts@', hosts.map(({ name }) => name).join(' '));
    machine.addFile({ path: script, contents, mode: 0o644, overwrite: true });
    machine.addUnit(
      new SystemdUnit({
        name: 'kvorum-await-joins.service',
        unit: {
          Description: 'Renew the bootstrap token unless all planned hosts have joined',
          conditions: [{ test: 'PathExists', value: ADMIN_CONFIG }],
        },
        service: { Type: 'oneshot', ExecStart: [SystemdCommand.of(['/bin/sh', script])] },
      }),
    );
    machine.addUnit(tokenTimer('kvorum-await-joins.timer'));
  }
}

function tokenTimer(name: string): SystemdUnit {
  return new SystemdUnit({
    name,
    enabled: true,
    unit: { Description: 'Keep the bootstrap token valid' },
    // Uses a calendar: an interval since the last run would never elapse on a host that has never run the service.
    timer: { OnCalendar: ['*-*-* 00/8:00:00'], RandomizedDelaySec: '1h' },
    install: { WantedBy: ['timers.target'] },
  });
}

function tokenScript(programs: string): string {
  return withValues(renewToken, { programs, kubeconfig: ADMIN_CONFIG, token_file: TOKEN_FILE });
}
