import type { BashValues } from '../../core/output/bash-source';
import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import { certificatesOf } from '../cluster';
import type { Procedure } from '../procedure';
import type { Step } from '../step';
import { findTools } from '../steps/backup';
import { checkKubectlTarget } from '../steps/nodes';
import { SNAPSHOT, toSnapshot } from '../steps/restore';
import { text } from '../text';
import table from './object-table.sh';
import source from './restore-objects.sh';

const BASH = new BashFile(`${table}\n${source}`);
const SELECT = ['without_recreated', 'without_assigned', 'in_creation_order'];
const CREATE = ['get_live', 'find_missing', 'create_objects', 'list_claims', 'describe_volume'];
const LINK = ['get_live', 'without_assigned', 'find_patches', 'find_unfinished'];
const COMPARE = ['get_live', 'without_assigned', 'list_claims', 'describe_volume', 'list_differences'];
const DELETE_CREATED = text(
  'run kubectl delete on the objects listed in `$objects_file.created`; if that file is empty, nothing was created',
);
const HELPER = ['$helper'];
const AT_THE_END = text('the last step of this runbook cleans everything up');

/** Restores individual objects from a snapshot, which a separate etcd and API server serve on a master's loopback address. */
export function restoreObjects(cluster: RunbookCluster): Procedure {
  return {
    name: 'restore-objects',
    purpose: text('Restores individual objects from a snapshot while the cluster is running.'),
    notFor: text(
      'For Pods of a Deployment or another controller, restore the controller instead. To restore everything, use `restore-cluster`.',
    ),
    needs: text('A snapshot of this cluster, and 500 MB of free memory on a master for a minute.'),
    options: [
      SNAPSHOT,
      {
        name: 'kind',
        variable: 'object_kind',
        type: 'word',
        help: text(
          'the kind of object, as in kubectl (configmaps, deployments.apps), or all for everything in --namespace',
        ),
      },
      {
        name: 'namespace',
        variable: 'object_namespace',
        type: 'word',
        help: text('the namespace of the objects; omit it if the kind is cluster-scoped'),
        otherwise: "''",
      },
      {
        name: 'name',
        variable: 'object_name',
        type: 'word',
        help: text('the name of one object (default: all objects of the kind)'),
        otherwise: "''",
      },
    ],
    opening: BASH.lines('choose_helper'),
    runsEtcd: true,
    steps: [
      findTools(HELPER),
      checkKubectlTarget(),
      serveSnapshot(cluster),
      findObjects(),
      createObjects(),
      linkObjects(),
      stopServing(),
      compareObjects(),
      removeObjects(),
    ],
  };
}

function serveSnapshot(cluster: RunbookCluster): Step {
  const values = {
    pki: certificatesOf(cluster),
    tool: cluster.etcd.snapshotTool,
    to_snapshot: toSnapshot(cluster, 'snapshot.db'),
  };
  return {
    ...BASH.step('serve_snapshot', values),
    id: 'serve',
    title: text('A temporary API server serves the snapshot on the loopback address of a master'),
    hosts: HELPER,
    expect: text('`ok`.'),
    look: 'kubectl --server=https://127.0.0.1:16443 --tls-server-name=kubernetes get --raw=/readyz',
    seconds: 180,
    takes: '8 s',
    back: AT_THE_END,
    effects: [],
  };
}

function findObjects(): Step {
  return {
    ...BASH.step('find_objects', withFunctions(SELECT)),
    id: 'find',
    title: text('The objects are saved in a file on your machine'),
    hosts: HELPER,
    expect: text(
      'Review the file. What the server assigns has been removed, except the UIDs. The file may contain Secrets.',
    ),
    seconds: 60,
    takes: '1 s',
    back: AT_THE_END,
    effects: [],
  };
}

function createObjects(): Step {
  return {
    ...BASH.step('create_objects', withFunctions(CREATE)),
    id: 'create',
    title: text('The objects exist in the cluster'),
    hosts: ['workstation'],
    expect: text('Each of them is listed.'),
    look: 'kubectl get -f "$objects_file"',
    seconds: 60,
    takes: '1 s',
    back: DELETE_CREATED,
    effects: [],
  };
}

function linkObjects(): Step {
  return {
    ...BASH.step('link_objects', withFunctions(LINK)),
    id: 'link',
    title: text('The objects have their owners, and finished Jobs have their status'),
    hosts: ['workstation'],
    expect: text('Each object that needed a change is listed.'),
    seconds: 60,
    back: DELETE_CREATED,
    effects: [],
  };
}

/** It follows the clean-up on the master, because differences end the run. */
function compareObjects(): Step {
  return {
    ...BASH.step('compare_objects', withFunctions(COMPARE)),
    id: 'compare',
    title: text('The objects are as in the snapshot'),
    hosts: ['workstation'],
    expect: text('No difference is listed.'),
    fallback: BASH.lines('fallback_compare_objects', withFunctions(COMPARE)),
    messages: [
      text(
        '      Existing objects are never replaced. To restore one, delete it. To accept a difference, remove the object from %s. That file may have Secrets.',
      ),
    ],
    seconds: 600,
    back: DELETE_CREATED,
    effects: [],
  };
}

function stopServing(): Step {
  return {
    ...BASH.step('stop_serving'),
    id: 'end',
    title: text('The temporary copy of the snapshot is removed from the master'),
    hosts: HELPER,
    expect: text('The directory is gone.'),
    look: 'ls /var/lib/kvorum/objects',
    seconds: 60,
    takes: '1 s',
    back: text('nothing to roll back'),
    effects: [],
  };
}

/** The file has decrypted Secrets. After a failure it stays, so that an object that the cluster rejects can be edited. */
function removeObjects(): Step {
  return {
    ...BASH.step('remove_objects'),
    id: 'remove-file',
    title: text('The file with the objects is removed from your machine'),
    hosts: ['workstation'],
    expect: text('The file is gone.'),
    look: 'ls "$objects_file"',
    seconds: 30,
    back: text('nothing to roll back'),
    effects: [],
    isHarmless: true,
  };
}

function withFunctions(names: readonly string[]): BashValues {
  return { functions: ['to_table', 'to_json', 'query', ...names].map((name) => BASH.definition(name)).join('\n') };
}
