import { quoteBashWord } from '../../../core/output/bash-word';
import { SECRET_WORDS } from '../../../core/secrets/secret-names';
import { BashFile } from '../../../runbooks/bash-file';
import type { Procedure } from '../../../runbooks/procedure';
import { ONLY_ACCESS } from '../../../runbooks/procedure';
import { FIND_PROXY_FAILURE } from '../../../runbooks/status/questions/api-contact';
import { DNS_QUESTIONS } from '../../../runbooks/status/questions/questions';
import type { Step } from '../../../runbooks/step';
import { text } from '../../../runbooks/text';
import { kubeadmApi } from '../../facts/kubeadm-api';
import type { KubeadmRunbookCluster } from '../cluster';
import { editDnsManifest } from '../settings/addons';
import source from './restore-addon.sh';

const BASH = new BashFile(source);
const LIST_VERSIONS = BASH.lines('list_versions');

/** Restores the objects of CoreDNS, kube-proxy or the Pod network. */
export function restoreAddon(cluster: KubeadmRunbookCluster): Procedure {
  const { kubeProxyMode: mode, masterNames } = cluster;
  const addons = cluster.controlPlane?.accepted.addons;
  const fields = addons === undefined ? { mode } : { mode: 'iptables', ...addons.kubeProxy };
  const document = {
    apiVersion: 'kubeproxy.config.k8s.io/v1alpha1',
    kind: 'KubeProxyConfiguration',
    ...fields,
  };
  const planned = BASH.lines('planned_objects', {
    api: kubeadmApi(cluster),
    proxy_configuration:
      fields.mode !== undefined
        ? BASH.lines('proxy_configuration', { document: quoteBashWord(JSON.stringify(document)) })
        : '',
    dns_settings: editDnsManifest(addons?.coreDns),
  });
  return {
    name: 'restore-addon',
    purpose: text('Restores CoreDNS, kube-proxy or the Pod network after their objects were changed or deleted.'),
    notFor: text('If you manage the add-on with another tool, restore it with that tool.'),
    needs: ONLY_ACCESS,
    options: [
      { name: 'addon', type: 'word', help: text('coredns, kube-proxy or network') },
      {
        name: 'master',
        type: 'master',
        help: text('the master to work on. For the network, one that has its manifest (default: the first)'),
        otherwise: '${masters%% *}',
      },
    ],
    variables: ['manifest'],
    opening: BASH.lines('check_option'),
    steps: [restoreObjects(planned), restoreSettings(planned)],
    afterwards: text('Done. The previous objects are in /var/lib/kvorum/before-repair on $master.'),
    ifUnchanged: text(
      'If the problem remains, look for its cause in the events and the logs of the Pods: `kubectl get pods -A -o wide` lists them.',
    ),
    cases: masterNames.map((name) => ({ binding: { $master: [name] }, lost: [] })),
    isForAnyLoss: true,
  };
}

function restoreObjects(planned: string): Step {
  return {
    ...BASH.step('restore_objects', { planned_objects: planned, list_versions: LIST_VERSIONS }),
    id: 'objects',
    title: text('The objects of the add-on are as planned, except its ConfigMap'),
    hosts: ['$master'],
    expect: text('Its Pods are replaced, one at a time.'),
    look: 'kubectl get deployments,daemonsets --all-namespaces',
    seconds: 400,
    takes: '30 s',
    back: text('apply the saved objects from /var/lib/kvorum/before-repair'),
    effects: [],
  };
}

/** A ConfigMap often has the operator's own settings, so it is replaced only if nothing else has helped. */
function restoreSettings(planned: string): Step {
  return {
    ...BASH.step('addon_works', {
      planned_objects: planned,
      list_versions: LIST_VERSIONS,
      dns: DNS_QUESTIONS,
      find_proxy_failure: FIND_PROXY_FAILURE,
      blame_settings: BASH.definition('blame_settings', { secret_words: SECRET_WORDS }),
    }),
    id: 'works',
    title: text('The Pods of the add-on are ready, and DNS answers'),
    hosts: ['$master'],
    expect: text('If they are not, its ConfigMap is replaced too, and your own settings in it are lost.'),
    look: 'kubectl get pods --all-namespaces',
    confirm: '$addon',
    seconds: 240,
    takes: '30 s',
    back: text('apply the saved objects from /var/lib/kvorum/before-repair'),
    effects: [],
  };
}
