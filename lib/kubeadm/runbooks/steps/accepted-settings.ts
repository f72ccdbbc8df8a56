import { quoteBashWord } from '../../../core/output/bash-word';
import { BashFile } from '../../../runbooks/bash-file';
import type { Procedure } from '../../../runbooks/procedure';
import type { Step } from '../../../runbooks/step';
import { checkMasterHealth } from '../../../runbooks/steps/works';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import { applySettings } from '../reconfigure-control-plane';
import source from './accepted-settings.sh';
import type { LaterFile } from './later-files';

const BASH = new BashFile(source);

/** The control plane with which a runbook ends, on a cluster that the library installs. */
export interface AcceptedSettings {
  /** The kubeadm `ClusterConfiguration`, as YAML. */
  readonly configuration: string;
  /** The folder on the masters with kubeadm patches. */
  readonly patches: string;
  /** The paths of files whose flags and volumes count only if the running cluster already uses them. */
  readonly optionalFiles: readonly string[];
}

/** What the runbooks know about the control plane of a cluster that the library installs. */
export interface InstalledControlPlane {
  /** Its settings according to the lock. */
  readonly accepted: AcceptedSettings;
  /** The same with the program's Kubernetes version. */
  readonly upgraded: AcceptedSettings;
  /** The files of that version which older masters lack. */
  readonly laterFiles: readonly LaterFile[];
}

/** Code for a master that replaces `$settings` with the accepted ones. The procedure needs `withConfiguration`. */
export function useAcceptedSettings({ optionalFiles }: AcceptedSettings): string {
  const paths = optionalFiles.map((path) => quoteBashWord(path)).join(' ');
  return BASH.lines('use_accepted', { drop_unused: paths === '' ? '' : BASH.lines('drop_unused', { paths }) });
}

/** Passes the settings to the hosts of a procedure. */
export function withConfiguration(
  procedure: Procedure,
  settings: Pick<AcceptedSettings, 'configuration'> | undefined,
): Procedure {
  if (settings === undefined) return procedure;
  const { opening = '', variables = [] } = procedure;
  return {
    ...procedure,
    opening: `configuration=${quoteBashWord(settings.configuration.trimEnd())}\n${opening}`.trimEnd(),
    variables: [...variables, 'configuration'],
  };
}

function findAccepted(settings: AcceptedSettings): string {
  return `${BASH.lines('find_images')}\n${useAcceptedSettings(settings)}`;
}

/** Stores the settings where joins and upgrades read them. It needs no kubeconfig on the operator's machine. */
export function storeAcceptedSettings({ masterNames }: KubeadmRunbookCluster, settings: AcceptedSettings): Step {
  return {
    ...BASH.step('store_accepted', { find_accepted: findAccepted(settings) }),
    id: 'configuration',
    title: text('The ConfigMap kubeadm-config has the settings of the program'),
    hosts: masterNames.slice(0, 1),
    expect: text(
      'The ConfigMap has the settings of the program, with the version of Kubernetes that the cluster has now.',
    ),
    look: "kubectl -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}'",
    seconds: 120,
    back: text('the previous ConfigMap is in /var/lib/kvorum/manifests-before'),
    effects: [],
  };
}

/** Restarts the components whose manifests differ from the settings, one master at a time. */
export function applyAcceptedSettings(cluster: KubeadmRunbookCluster, settings: AcceptedSettings): readonly Step[] {
  return cluster.masters.flatMap((host) => [
    {
      ...applySettings(cluster, host, { patches: settings.patches, findSettings: findAccepted(settings) }),
      title: text('The control plane on the host has the settings of the program'),
      expect: text('Only components whose manifests differed have restarted.'),
    },
    { ...checkMasterHealth(cluster, host), id: `works-settings-${host.name}` },
  ]);
}

/** Ends a restore with the accepted control plane, because the snapshot may have an older one. */
export function withAcceptedSettings(
  cluster: KubeadmRunbookCluster,
  restore: Procedure,
  settings: AcceptedSettings | undefined,
): Procedure {
  if (settings === undefined) return restore;
  // A closing snapshot must contain the new ConfigMap.
  const end = restore.steps.findLastIndex(({ effects }) => effects.some(({ type }) => type === 'check')) + 1;
  const added = [storeAcceptedSettings(cluster, settings), ...applyAcceptedSettings(cluster, settings)];
  return withConfiguration({ ...restore, steps: restore.steps.toSpliced(end, 0, ...added) }, settings);
}
