import type { ApiServer } from '../../judges/kubernetes/apiserver';
import { kubectl } from '../../judges/kubernetes/kubectl';
import { judge } from '../../judges/shared';
import type { StubHosts } from '../../runbooks/scripts/stub-hosts';

/** Makes every kubectl of the operator and the hosts the real one, and points it at the test's server. */
export function useRealKubectl(world: StubHosts, { kubeconfig, folder }: ApiServer): void {
  const script = `#!/bin/bash
words=()
for word; do case $word in --server=*) ;; *) words+=("$word") ;; esac; done
KUBECONFIG=${kubeconfig} exec ${judge('kubectl')} --cache-dir=${folder}/kubectl "\${words[@]}"
`;
  world.keep('programs/kubectl', script, 0o755);
}

/** The output of a kubectl command that must succeed. Its words are separated by spaces. */
export async function mustKubectl(server: ApiServer, command: string, input?: object): Promise<string> {
  const { accepted, stdout, stderr } = await kubectl(server.kubeconfig, command.split(' '), JSON.stringify(input));
  if (!accepted) throw new Error(`kubectl ${command}: ${stderr}`);
  return stdout;
}

/** Creates objects with the status that a controller or a kubelet would give them. */
export async function createWithStatus(server: ApiServer, items: readonly object[]): Promise<void> {
  const list = { apiVersion: 'v1', kind: 'List', items };
  await mustKubectl(server, 'create -f -', list);
  await mustKubectl(server, 'replace --subresource=status -f -', list);
}
