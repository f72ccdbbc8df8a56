import { quoteBashWord } from '../../../core/output/bash-word';
import { BashFile } from '../../../runbooks/bash-file';
import type { Procedure } from '../../../runbooks/procedure';
import type { Step } from '../../../runbooks/step';
import { checkMasterHealth } from '../../../runbooks/steps/works';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import { applySettings } from '../reconfigure-control-plane';
import type { AcceptedSettings } from '../settings/accepted';
import { findAccepted } from '../settings/accepted';
import { keepAddonSettings } from '../settings/addons';
import source from './accepted-settings.sh';

const BASH = new BashFile(source);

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

/** Restarts the components whose manifests differ from the settings, one master at a time, and then the add-ons that differ. */
export function applyAcceptedSettings(cluster: KubeadmRunbookCluster, settings: AcceptedSettings): readonly Step[] {
  const restarts = cluster.masters.flatMap((host) => [
    {
      ...applySettings(cluster, host, { patches: settings.patches, findSettings: findAccepted(settings) }),
      title: text('The control plane on the host has the settings of the program'),
      expect: text('Only components whose manifests differed have restarted.'),
    },
    { ...checkMasterHealth(cluster, host), id: `works-settings-${host.name}` },
  ]);
  return [...restarts, ...keepAddonSettings(cluster, settings.addons)];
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
