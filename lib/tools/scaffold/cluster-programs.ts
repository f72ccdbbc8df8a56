import type { Choices } from './choices';
import { clusterVariable } from './choices';
import { deckhouseParts } from './deckhouse-program';
import { kubeadmParts } from './kubeadm-program';
import type { Part } from './program-part';

/** `cluster.ts`: the cluster that the choices describe. */
export function clusterProgram(choices: Choices): string {
  const parts = choices.distribution === 'kubeadm' ? kubeadmParts(choices) : deckhouseParts(choices);
  const own = { kvorum: ['MultiMasterCluster', 'type ClusterApp'] };
  const above = parts.flatMap((part) => part.above ?? []);
  return `${renderImports([own, ...parts.map((part) => part.imports)])}${above.map((text) => `\n${text}`).join('')}
/** The cluster. Replace the example values with yours: errors say which ones cannot work, and how to fix them. */
${renderFunction(choices, parts)}`;
}

function renderFunction(choices: Choices, parts: readonly Part[]): string {
  const construct = `new MultiMasterCluster(app, '${choices.cluster}', {
  replicas: ${choices.masters},
${parts.map(({ code }) => indent(code, 2)).join('')}});
`;
  const after = parts.flatMap((part) => part.after ?? []).join('');
  const head = 'export const cluster = (app: ClusterApp): MultiMasterCluster =>';
  if (after === '') return `${head}\n${indent(construct, 2)}`;
  const variable = clusterVariable(choices);
  return `${head} {\n${indent(`const ${variable} = ${construct}${after}return ${variable};\n`, 2)}};\n`;
}

function renderImports(all: readonly Part['imports'][]): string {
  const modules = [...new Set(all.flatMap(Object.keys))].sort();
  const namesOf = (module: string): readonly string[] => [...new Set(all.flatMap((part) => part[module] ?? []))].sort();
  return modules.map((module) => importLine(namesOf(module), module)).join('');
}

/** An import statement for names from a module. */
export function importLine(names: readonly string[], module: string, kind: 'type ' | '' = ''): string {
  return `import ${kind}{ ${names.join(', ')} } from '${module}';\n`;
}

function indent(text: string, width: number): string {
  return text.replace(/^(?=.)/gm, ' '.repeat(width));
}
