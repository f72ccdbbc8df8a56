import type { Choices } from './choices';
import { clusterVariable } from './choices';
import { deckhouseParts } from './deckhouse-program';
import { kubeadmParts } from './kubeadm-program';
import type { Part } from './program-part';

/** `cluster.ts`: the cluster that the choices describe. */
export function clusterProgram(choices: Choices): string {
  const parts = choices.distribution === 'kubeadm' ? kubeadmParts(choices) : deckhouseParts(choices);
  const own = { kvorum: ['MultiMasterCluster'], 'kvorum/audit': ['AuditPolicy'] };
  const above = parts.flatMap((part) => part.above ?? []);
  const after = parts.flatMap((part) => part.after ?? []).join('');
  return `${renderImports([own, ...parts.map((part) => part.imports)])}
/** The audit policy of the API servers. */
export const audit = AuditPolicy.recommended();
${above.map((text) => `\n${text}`).join('')}
/** The cluster. Replace the example values with yours: errors say which ones cannot work, and how to fix them. */
export function cluster(app: ClusterApp): MultiMasterCluster {
  ${after === '' ? 'return' : `const ${clusterVariable(choices)} =`} new MultiMasterCluster(app, '${choices.cluster}', {
    replicas: ${choices.masters},
    audit,
${parts.map(({ code }) => indent(code, 4)).join('')}  });
${after === '' ? '' : indent(`${after}return ${clusterVariable(choices)};\n`, 2)}}
`;
}

function renderImports(all: readonly Part['imports'][]): string {
  const modules = [...new Set(all.flatMap(Object.keys))].sort();
  const lines = modules.map((module) => {
    const names = [...new Set(all.flatMap((part) => part[module] ?? []))].sort();
    const line = importLine(names, module);
    return line.length <= 121 ? line : `import {\n${names.map((name) => `  ${name},\n`).join('')}} from '${module}';\n`;
  });
  const at = modules.indexOf('kvorum') + 1;
  return lines.toSpliced(at, 0, importLine(['ClusterApp'], 'kvorum', 'type ')).join('');
}

/** An import statement for names from a module. */
export function importLine(names: readonly string[], module: string, kind: 'type ' | '' = ''): string {
  return `import ${kind}{ ${names.join(', ')} } from '${module}';\n`;
}

function indent(text: string, width: number): string {
  return text.replace(/^(?=.)/gm, ' '.repeat(width));
}
