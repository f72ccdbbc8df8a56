import type { EtcdVersion } from '../../../etcd/version';
import { BashFile } from '../../../runbooks/bash-file';
import type { Step } from '../../../runbooks/step';
import { checkMembers } from '../../../runbooks/steps/members';
import { restartFunctions, SET_MANIFEST } from '../../../runbooks/steps/static-pods';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import source from './etcd-patch-release.sh';

const BASH = new BashFile(source);

/**
 * Raises older etcd members to a patch release, one at a time. Only their manifests change: `kubeadm upgrade` replaces
 * those, but would keep an `imageTag` in its configuration permanently.
 *
 * @param next The minor version that requires the patch release.
 * @param handOver Code that moves the leadership away from the host.
 */
export function raiseEtcdPatch(cluster: KubeadmRunbookCluster, next: EtcdVersion, handOver: string): readonly Step[] {
  if (next._requiredRelease === undefined) return [];
  const { oldest, target: version } = next._requiredRelease;
  const values = {
    version,
    hand_over: handOver,
    restart_functions: restartFunctions(cluster.places),
    set_manifest: SET_MANIFEST,
    find_running: BASH.lines('find_running', { oldest }),
    find_image: BASH.lines('find_image', { version }),
  };
  const pull: Step = {
    ...BASH.step('pull_etcd', values),
    id: 'etcd-image',
    title: text('The host has the image of etcd {version}', { version }),
    hosts: cluster.masterNames,
    expect: text('The commands succeed. Skip hosts that already run etcd {oldest} or later.', { oldest }),
    seconds: 600,
    back: text('nothing has been done yet'),
    effects: [],
    isHarmless: true,
  };
  const back = text('copy etcd.yaml from /var/lib/kvorum/manifests-before back to /etc/kubernetes/manifests');
  const raise = (host: string): Step => ({
    ...BASH.step('patch_etcd', values),
    id: `etcd-${host}`,
    title: text('The etcd member runs {version} or later', { version: oldest }),
    hosts: [host],
    expect: text('The member reports the new version, and the API server on its host is ready.'),
    look: 'etcdctl endpoint status --cluster -w table',
    seconds: 300,
    back,
    changesHost: true,
    effects: [
      { type: 'hand over', host },
      { type: 'upgrade', part: 'etcd', host },
    ],
  });
  return [
    pull,
    // A member may have failed during the download.
    checkMembers(cluster, { id: 'members-etcd', seconds: 120 }),
    ...cluster.masterNames.flatMap((host) => [
      raise(host),
      checkMembers(cluster, { id: `members-etcd-${host}`, seconds: 120, back }),
    ]),
  ];
}
