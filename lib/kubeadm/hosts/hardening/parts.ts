import type { IMachinePart } from '../../../machine/config/machine';
import { markSameOnAllHosts } from '../../../machine/config/shared-parts';
import { FileText } from '../../../machine/entries/file-text';
import { requestPrivatePaths } from '../../../machine/installer/requests';
import type { PlannedHost } from '../../../roles/plans';
import { SystemdCommand } from '../../../systemd/command';
import { SystemdDropIn } from '../../../systemd/unit';
import { FOLDER, PATCHES } from '../../facts/paths';
import type { ClusterPlan } from '../../props/cluster-plan';
import { KubeletApproval } from './kubelet-certificates';
import restrictFiles from './restrict-files.sh';

/** The kubelet settings of a hardened cluster. */
export const HARDENED_KUBELET = { serverTLSBootstrap: true, seccompDefault: true } as const;
/** Their patch. The one with the program's settings sorts after it, and so takes precedence. */
export const KUBELET_PATCH = `${PATCHES}/kubeletconfiguration-hardening+merge.json`;

const SCRIPT = `${FOLDER}/restrict-files.sh`;
const ETCD_DATA = '/var/lib/etcd';
const OF_WORKERS = markSameOnAllHosts(hardenedKubelet([]));

/**
 * The parts that hardening adds to a host. `harden-cluster` copies them to running hosts, so they may only add text
 * files, units and drop-ins.
 */
export function hardeningParts(plan: ClusterPlan, host: Pick<PlannedHost, 'role'>): readonly IMachinePart[] {
  if (plan.hardening === undefined) return [];
  if (host.role !== 'master') return [OF_WORKERS];
  const etcdData = plan.input.etcd?.external === undefined ? [ETCD_DATA] : [];
  return [hardenedKubelet(etcdData), new KubeletApproval(plan)];
}

/** @param etcdData The data directory of etcd, if the host has one. */
function hardenedKubelet(etcdData: readonly string[]): IMachinePart {
  return {
    name: 'hardened-kubelet',
    bind: (machine) => {
      machine.addFile({ path: KUBELET_PATCH, contents: FileText.json(HARDENED_KUBELET), mode: 0o644, overwrite: true });
      machine.addFile({ path: SCRIPT, contents: restrictFiles, mode: 0o644, overwrite: true });
      // A wrong permission is no reason to keep a node down.
      const restrict = SystemdCommand.of(['/bin/sh', SCRIPT, ...etcdData], { ignoreFailure: true });
      machine.addDropIn(
        new SystemdDropIn({ of: 'kubelet.service', name: '30-restrict-files', service: { ExecStartPre: [restrict] } }),
      );
      requestPrivatePaths(machine, { units: ['kubelet.service'], directories: etcdData });
    },
  };
}
