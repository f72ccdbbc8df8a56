import { posix } from 'node:path';

import { quoteBashWord } from '../../../core/output/bash-word';
import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookHost } from '../../../runbooks/host';
import type { Procedure } from '../../../runbooks/procedure';
import { requireNoAlerts } from '../../../runbooks/procedure';
import type { Step } from '../../../runbooks/step';
import { checkMasterHealth } from '../../../runbooks/steps/works';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import { reconfigurationOf } from '../reconfigure-control-plane';
import type { HostSetups } from '../steps/host-files';
import { deliverFiles, setupVariables } from '../steps/host-files';
import source from './harden-cluster.sh';

const BASH = new BashFile(source);

/** The API server's file for Pod Security, in its two stages. */
export interface PodSecurityFile {
  readonly path: string;
  readonly warning: string;
  readonly enforcing: string;
  readonly exemptNamespaces: readonly string[];
}

/** Input of `hardenCluster`. */
export interface HardenClusterProps extends HostSetups {
  /** The hardened kubeadm `ClusterConfiguration`, as YAML. */
  readonly configuration: string;
  /** The folder on the hosts with kubeadm patches. */
  readonly patches: string;
  /** Undefined if the program configures admission itself. */
  readonly podSecurity: PodSecurityFile | undefined;
  /** Whether the cluster is hardened already, and only its exempt namespaces change. It then never stops enforcing. */
  readonly isHardened: boolean;
}

/** Hardens a running cluster. Kubelets get certificates before they are verified, and Pod Security warns before it enforces. */
export function hardenCluster(cluster: KubeadmRunbookCluster, props: HardenClusterProps): Procedure {
  const { configuration, patches, podSecurity, isHardened } = props;
  const reconfiguration = reconfigurationOf(cluster, { configuration, patches });
  const values = {
    ...(!isHardened && setupVariables(props)),
    ...(podSecurity && { warning: podSecurity.warning.trimEnd(), enforcing: podSecurity.enforcing.trimEnd() }),
  };
  const adoption = (): readonly Step[] => [
    ...kubeletSteps(cluster, patches),
    ...(podSecurity === undefined ? [] : [warnOfPods(cluster, podSecurity)]),
    reconfiguration.store,
    ...reconfiguration.restarts,
  ];
  return {
    name: 'harden-cluster',
    purpose: text(
      'Gives the kubelets certificates, applies the settings of the CIS benchmark, and turns on Pod Security.',
    ),
    notFor: text('If a master is lost, use `replace-master`.'),
    needs: requireNoAlerts(
      text('SSH access to all hosts, including the workers. Each kubelet restarts once, and each API server twice.'),
    ),
    opening: [
      reconfiguration.opening,
      ...Object.entries(values).map(([name, value]) => `${name}=${quoteBashWord(value)}`),
    ].join('\n'),
    variables: [...reconfiguration.variables, ...Object.keys(values)],
    steps: [
      ...reconfiguration.checks,
      ...(isHardened ? [] : adoption()),
      ...(podSecurity === undefined
        ? []
        : [
            enforceBaseline(cluster, podSecurity, isHardened),
            ...reconfiguration.restarts.map((step) => ({ ...step, id: `enforce-${step.id}` })),
          ]),
    ],
  };
}

/** Workers come before masters, so that a bad setting does not reach the control plane. */
function kubeletSteps(cluster: KubeadmRunbookCluster, patches: string): readonly Step[] {
  const { masters, workers, pki } = cluster;
  const certificate = ({ name }: RunbookHost): Step => ({
    ...BASH.step('kubelet_certificate', { pki, patches }),
    id: `kubelet-${name}`,
    title: text('The kubelet has a serving certificate from the CA of the cluster'),
    hosts: [name],
    expect: text('`Unauthorized`, and no certificate error.'),
    look: `curl --cacert ${pki}/ca.crt "https://$address:10250/healthz"`,
    seconds: 300,
    back: text('remove the hardening patch from /etc/kvorum/patches and repeat the commands of this step'),
    changesHost: true,
    effects: [],
  });
  return [
    deliverFiles([...masters, ...workers].map(({ name }) => name)),
    ...workers.map(certificate),
    ...masters.flatMap((host) => [
      certificate(host),
      { ...checkMasterHealth(cluster, host), id: `works-kubelet-${host.name}` },
    ]),
    {
      ...BASH.step('kubelets_verified', { pki }),
      id: 'kubelets',
      title: text('The kubelets of all nodes can be verified'),
      hosts: ['serving'],
      expect: text('Every node is a host of the program.'),
      look: 'kubectl get nodes -o wide',
      seconds: 60,
      back: text('the API servers do not verify kubelets yet, so the cluster can stay as it is'),
      effects: [],
    },
  ];
}

function writeLines({ path }: PodSecurityFile, variable: 'warning' | 'enforcing'): string {
  return BASH.lines('write_pod_security', { path, folder: posix.dirname(path), content: `"$${variable}"` });
}

function warnOfPods({ masterNames }: KubeadmRunbookCluster, file: PodSecurityFile): Step {
  return {
    ...BASH.step('warn_of_pods', { path: file.path, write_warning: writeLines(file, 'warning') }),
    id: 'warn',
    title: text('Pod Security is set to warn'),
    hosts: masterNames,
    expect: text('The file has `warn: baseline`.'),
    look: `cat ${file.path}`,
    seconds: 60,
    back: text('the API servers do not verify kubelets yet, so the cluster can stay as it is'),
    changesHost: true,
    effects: [],
  };
}

function enforceBaseline({ masterNames }: KubeadmRunbookCluster, file: PodSecurityFile, isHardened: boolean): Step {
  const exempt = file.exemptNamespaces.join(', ');
  return {
    ...BASH.step('enforce_baseline', {
      path: file.path,
      exempt,
      list_rejected: BASH.lines(isHardened ? 'list_nothing' : 'list_rejected', { exempt }),
      write_enforcing: writeLines(file, 'enforcing'),
    }),
    id: 'enforce',
    title: text('Pod Security is set to enforce baseline'),
    hosts: masterNames,
    expect: text(
      'The script lists the Pods that would be rejected, and asks. If you decline, Pod Security only warns until you run it again.',
    ),
    look: 'kubectl label namespaces --all pod-security.kubernetes.io/enforce=baseline --overwrite --dry-run=server',
    seconds: 180,
    back: text('label a namespace with pod-security.kubernetes.io/enforce=privileged to allow its Pods again'),
    confirm: 'enforce',
    changesHost: true,
    effects: [],
  };
}
