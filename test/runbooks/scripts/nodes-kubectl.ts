import { rmSync } from 'node:fs';

import type { StubHosts } from './stub-hosts';

/** A kubectl that knows nodes: each is a folder, whose file `cordoned` names who has cordoned it. What it changes is noted. */
const KUBECTL = `#!/bin/bash
words=()
for word; do
  case $word in --kubeconfig=* | --request-timeout=*) ;; *) words+=("$word") ;; esac
done
node=$LAB/nodes/\${words[2]}
case "\${words[*]}" in
  'config view'*) cat "$HOME/.kube/config" ;;
  *'get namespace kube-system'*) echo uid ;;
  'get node '*'-o name') if [ -e "$node" ]; then echo "node/\${words[2]}"; fi ;;
  'get node '*labels*) cat "$node/labels" 2> /dev/null || true ;;
  'get node '*machineID*) cat "$node/id" ;;
  'get node '*unschedulable*) if [ -e "$node/cordoned" ]; then echo true; fi ;;
  'get node '*InternalIP*) cat "$node/address" 2> /dev/null || true ;;
  'get node '*bootID*) echo "$(cat /proc/sys/kernel/random/boot_id) $(cat "$node/ready")" ;;
  'get node '*Ready*) cat "$node/ready" 2> /dev/null || true ;;
  'get nodes '*managedFields*) for node in "$LAB"/nodes/*; do [ ! -e "$node/cordoned" ] || echo "\${node##*/} $(cat "$node/cordoned") "; done ;;
  'get nodes '*control-plane*) grep -l control-plane "$LAB"/nodes/*/labels | sed -E 's#.*/([^/]*)/labels#node/\\1#' ;;
  '-n kube-system get lease '*) date --utc '+%FT%T.%6NZ 600' ;;
  'get pods '*system-node-critical* | 'get pods '*emptyDir*) ;;
  'get pods '*) node=\${words[3]#*nodeName=}; if [ ! -e "$LAB/nodes/\${node%%,*}/drained" ]; then echo ReplicaSet/web; fi ;;
  'get poddisruptionbudgets --all-namespaces -o '*) ;;
  'patch node '*unschedulable*) [ -e "$node/cordoned" ] || echo "\${words[3]#--field-manager=}" > "$node/cordoned" ;;
  drain*) touch "$LAB/nodes/\${words[1]}/"{cordoned,drained} && echo "drain \${words[1]}" >> "$LAB/changes" ;;
  uncordon*) rm -f "$LAB/nodes/\${words[1]}/"{cordoned,drained} && echo "uncordon \${words[1]}" >> "$LAB/changes" ;;
  'auth reconcile -f -') cat > /dev/null ;;
  'delete node '*) rm -r "$node" && echo "delete \${words[2]}" >> "$LAB/changes" ;;
  *) unknown_command "$@" ;;
esac
`;

/** Gives a world nodes that are Ready: names with their labels. */
export function knowNodes(world: StubHosts, nodes: Readonly<Record<string, string>>): void {
  world.keep('programs/kubectl', KUBECTL, 0o755);
  for (const [name, labels] of Object.entries(nodes)) {
    for (const [file, text] of Object.entries({ labels, id: `id-of-${name}`, ready: 'True' })) {
      world.keep(`nodes/${name}/${file}`, `${text}\n`);
    }
  }
}

/** Somebody deletes a node. */
export function deleteNode(world: StubHosts, name: string): void {
  rmSync(world.path(`nodes/${name}`), { recursive: true });
}

/** The machine-id of a host is on its disk. */
export function withOwnIds(script: string): string {
  return script.replaceAll('/etc/machine-id', '$DISK/etc/machine-id');
}
