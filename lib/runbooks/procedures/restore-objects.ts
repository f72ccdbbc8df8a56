import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import { certificatesOf } from '../cluster';
import type { Procedure } from '../procedure';
import type { Step } from '../step';
import { findTools } from '../steps/backup';
import { checkKubectlTarget } from '../steps/nodes';
import { SNAPSHOT, toSnapshot } from '../steps/restore';
import { text } from '../text';
import source from './restore-objects.sh';

const BASH = new BashFile(source);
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
      stopServing(),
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
    ...BASH.step('find_objects'),
    id: 'find',
    title: text('The objects are saved in a file on your machine'),
    hosts: HELPER,
    expect: text(
      'Review the file. The status and any metadata that belongs to the old objects have been removed. The file may contain Secrets.',
    ),
    seconds: 60,
    takes: '1 s',
    back: AT_THE_END,
    effects: [],
  };
}

function createObjects(): Step {
  return {
    ...BASH.step('create_objects'),
    id: 'create',
    title: text('The objects exist in the cluster'),
    hosts: ['workstation'],
    expect: text('Each of them is listed.'),
    look: 'kubectl get -f "$found"',
    seconds: 60,
    takes: '1 s',
    back: text(
      'run kubectl delete on the objects listed in `$found.created`; if that file does not exist, nothing was created',
    ),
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
    look: 'ls "$found"',
    seconds: 30,
    back: text('nothing to roll back'),
    effects: [],
    isHarmless: true,
  };
}
