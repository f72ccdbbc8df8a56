import type { Construct } from 'constructs';

import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import type { Finding } from '../../core/errors/finding';
import { EtcdBackup } from '../../etcd/backup/backup';
import { EtcdDefragmentation } from '../../etcd/jobs/defragmentation';
import { EtcdRestorePod } from '../../etcd/restore/restore-pod';
import type { Component } from '../configuration/hardened-components';
import { ADMISSION_FLAG, HARDENED_FLAGS, hasOwnFlag } from '../configuration/hardened-components';
import { HARDENING } from '../facts/codes/hardening';
import type { HARDENED_KUBELET } from '../hosts/hardening/parts';
import type { ClusterPlan } from '../props/cluster-plan';

const FALSE = /^(?:0|f|false)$/i;

/** Reports kubelets that the API servers could not verify. */
export function validateHardening(plan: ClusterPlan): readonly Diagnostic[] {
  if (plan.hardening === undefined) return [];
  const type = HARDENING.noKubeletCertificate;
  const unplanned = plan.hosts.filter(({ address }) => address.ifFixed === undefined);
  return [
    ...unplanned.map(({ name }) =>
      problem(type, 'infrastructure', `${name} has no fixed address, which its kubelet certificate needs`, {
        fix: 'give it one, or set `hardening: false`',
      }),
    ),
    ...findTurnedOff(plan, 'serverTLSBootstrap', 'rotate-server-certificates').map((property) =>
      problem(type, property, 'the kubelet would not request the certificate that `hardening` needs', {
        given: 'false',
        fix: 'leave the setting out, or set `hardening: false`',
      }),
    ),
  ];
}

/** Reports the program's settings that undo a part of the hardening. */
export function hardeningAdvice(plan: ClusterPlan): readonly Diagnostic[] {
  const { hardening, props, input } = plan;
  if (hardening === undefined) return [];
  const warn = (property: string, message: string, fix: string): Diagnostic =>
    problem(HARDENING.weakened, property, message, { fix });
  const isDefaultListed = typeof props.hardening === 'object' && props.hardening.exemptNamespaces?.includes('default');
  const ofProgram: readonly (Diagnostic | false)[] = [
    input.turnedOff?.includes('audit') === true &&
      warn('audit', 'the cluster has no audit log, which the CIS benchmark requires', 'remove `audit: false`'),
    hasOwnFlag(props, 'apiServer', ADMISSION_FLAG) &&
      warn(
        'distribution.hardening',
        `Pod Security is not configured, because the program has its own ${ADMISSION_FLAG}`,
        'configure the plugin PodSecurity in that file, and acknowledge this warning',
      ),
    hardening.exemptNamespaces.includes('default') &&
      isDefaultListed !== true &&
      warn(
        'distribution.hardening',
        'the namespace default is exempt from Pod Security, because the etcd backup or the Pod network runs in it',
        "move them, for example with etcd: { backup: { namespace: 'kube-system' } }",
      ),
  ];
  const ofFlags = (Object.keys(HARDENED_FLAGS) as Component[]).flatMap((component) =>
    Object.entries(HARDENED_FLAGS[component]).flatMap(([name, value]) => {
      const given = props.extraArgs?.[component]?.[name];
      if (value !== 'false' || given === undefined || FALSE.test(given)) return [];
      const message = `--${name}=${given} overrides --${name}=false of \`hardening\``;
      return [warn(`distribution.extraArgs.${component}.${name}`, message, 'leave the flag out')];
    }),
  );
  const ofKubelets = findTurnedOff(plan, 'seccompDefault', 'seccomp-default').map((property) =>
    warn(property, 'Pods run without the default seccomp profile of `hardening`', 'leave the setting out'),
  );
  return [...ofProgram.filter((one) => one !== false), ...ofFlags, ...ofKubelets];
}

/** The properties that turn a kubelet setting off. Hosts of a group share theirs, so only the first host is named. */
function findTurnedOff(
  { props, hosts }: ClusterPlan,
  field: keyof typeof HARDENED_KUBELET,
  flag: string,
): readonly string[] {
  const host = hosts.find(({ kubelet }) => kubelet?.[field] === false);
  return [
    ...(FALSE.test(props.extraArgs?.kubelet?.[flag] ?? '') ? [`distribution.extraArgs.kubelet.${flag}`] : []),
    ...(props.kubelet?.[field] === false ? [`distribution.kubelet.${field}`] : []),
    ...(host === undefined ? [] : [`infrastructure.${host.name}.kubelet.${field}`]),
  ];
}

/** Reports the etcd jobs in the cluster's chart that could not start. It runs at synth, because they can be added until then. */
export function findRejectedJobs(chart: Construct, { hardening }: ClusterPlan): readonly Finding[] {
  if (hardening === undefined) return [];
  return chart.node.findAll().flatMap((job) => {
    if (!(job instanceof EtcdBackup || job instanceof EtcdDefragmentation || job instanceof EtcdRestorePod)) return [];
    const namespace = job.resource.metadata.namespace ?? 'default';
    if (hardening.exemptNamespaces.includes(namespace)) return [];
    const message = `its Pods need access to the host, but the namespace ${namespace} is not exempt from Pod Security`;
    return [{ ...problem(HARDENING.rejectedPods, 'namespace', message, { given: namespace }), scope: job }];
  });
}
