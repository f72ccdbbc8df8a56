/** A fault of cgroup v1, which the lab's hosts have and current systems do not. */
import type { Lab } from './lab';

const RETURN_PROCESSES = `cd /sys/fs/cgroup/freezer
  for list in $(find . -path '*/cri-containerd-*.scope/cgroup.procs'); do
    for pid in $(cat $list); do echo $pid > ../devices/$list || [ ! -e /proc/$pid ] || exit; done
  done`;

/**
 * Lets all Pods survive a restart of containerd, as with cgroup v2.
 *
 * In the `devices` hierarchy, some sandboxes end up in their Pod's slice instead of their own cgroup. `runc ps` then finds no process,
 * so a starting containerd removes the sandbox as a "leaked shim", and the kubelet restarts the Pod.
 */
export async function returnContainersToCgroups(lab: Lab): Promise<void> {
  await Promise.all(lab.hosts.map((host) => host.exec(RETURN_PROCESSES)));
}
