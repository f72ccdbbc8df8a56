// The generated tables inside handwritten pages. Each is between `<!-- generated: NAME -->` and `<!-- end -->`.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { DeckhouseRelease } from '../lib/deckhouse/release';
import { KUBERNETES } from '../lib/kubeadm/facts/kubernetes-facts';
import { KubernetesVersion } from '../lib/kubeadm/facts/kubernetes-version';
import type { Export } from './public-api';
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

/** @param name A table of versions, or an exported interface: `NAME`, or `NAME of MODULE` if the name is not unique. */
function tableOf(name: string): string {
  if (name === 'Deckhouse releases') return deckhouseTable();
  if (name === 'Kubernetes versions') return kubernetesTable();
  return propsTable(findExport(name).symbol);
}

/** @throws If no module exports the name, or if modules export different things under it. */
export function findExport(reference: string): Export {
  const [name, wanted] = reference.split(' of ');
  const found = [...MODULES]
    .filter(([module]) => wanted === undefined || module === wanted)
    .flatMap(([module, exports]) => exports.filter((one) => one.name === name).map((one) => ({ ...one, module })));
  const [first] = found;
  if (first === undefined) throw new Error(`a page asks for the props of ${reference}, which is not exported`);
  if (found.every(({ symbol }) => symbol === first.symbol)) return first;
  const choices = found.map(({ module }) => `"${name} of ${module}"`).join(' or ');
  throw new Error(`a page asks for the props of ${name}, which is ambiguous: write ${choices}`);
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
