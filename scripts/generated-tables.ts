// The generated tables inside handwritten pages. Each is between `<!-- generated: NAME -->` and `<!-- end -->`.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { DeckhouseRelease } from '../lib/deckhouse/release';
import { KUBERNETES } from '../lib/kubeadm/facts/kubernetes-facts';
import { KubernetesVersion } from '../lib/kubeadm/facts/kubernetes-version';
import { MODULES, propsTable } from './public-api';

const ROOT = join(__dirname, '..');
const TABLE = /^(<!-- generated: (.+) -->\n)[^]*?^(<!-- end -->)$/gm;

/** The pages that have such tables, with the tables up to date. */
export function pagesWithTables(): Readonly<Record<string, string>> {
  const pages = readdirSync(join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => [`docs/${name}`, readFileSync(join(ROOT, 'docs', name), 'utf8')] as const)
    .filter(([, text]) => text.search(TABLE) >= 0);
  const fill = (_: string, start: string, name: string, end: string): string => `${start}\n${tableOf(name)}\n\n${end}`;
  return Object.fromEntries(pages.map(([path, text]) => [path, text.replace(TABLE, fill)]));
}

/** @param name A table of versions, or an exported interface. */
function tableOf(name: string): string {
  if (name === 'Deckhouse releases') return deckhouseTable();
  if (name === 'Kubernetes versions') return kubernetesTable();
  const found = [...MODULES.values()].flat().find((exported) => exported.name === name);
  if (found === undefined) throw new Error(`a page asks for the props of ${name}, which is not exported`);
  return propsTable(found.symbol);
}

function deckhouseTable(): string {
  const rows = DeckhouseRelease.all().map(
    ({ version, kubernetesVersions, defaultKubernetesVersion, etcdVersion }) =>
      `| ${version} | ${kubernetesVersions.join(', ')} | ${defaultKubernetesVersion} | ${etcdVersion.name} |`,
  );
  return ['| supported release | Kubernetes | default | etcd |', '|---|---|---|---|', ...rows].join('\n');
}

function kubernetesTable(): string {
  const rows = Object.keys(KUBERNETES).map((minor) => {
    const { etcd, refusesCgroupV1 } = KubernetesVersion.of(`1.${minor}.0`);
    return `| 1.${minor} | ${etcd.name} | ${refusesCgroupV1 ? 'rejected by default' : 'works'} |`;
  });
  return ['| supported Kubernetes version | etcd | cgroup v1 |', '|---|---|---|', ...rows].join('\n');
}
