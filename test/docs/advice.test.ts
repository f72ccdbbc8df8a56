/** Code that errors name as an example: it compiles, and does not throw. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import * as root from 'kvorum';
import * as balancer from 'kvorum/balancer';
import * as deckhouse from 'kvorum/deckhouse';
import * as etcd from 'kvorum/etcd';
import * as kubeadm from 'kvorum/kubeadm';
import * as machine from 'kvorum/machine';
import * as libvirt from 'kvorum/libvirt';
import * as yandex from 'kvorum/yandex';

import { typeFaults } from './compile';

const LIB = join(__dirname, '../../lib');
const MODULES: Readonly<Record<string, Readonly<Record<string, unknown>>>> = {
  kvorum: root,
  'kvorum/balancer': balancer,
  'kvorum/deckhouse': deckhouse,
  'kvorum/etcd': etcd,
  'kvorum/kubeadm': kubeadm,
  'kvorum/machine': machine,
  'kvorum/libvirt': libvirt,
  'kvorum/yandex': yandex,
};

/** Examples of a call in the texts of the library; those with three dots leave something out. */
const examples = [
  ...new Set(
    readdirSync(LIB, { recursive: true, encoding: 'utf8' })
      .filter((path) => path.endsWith('.ts'))
      .flatMap((path) => [...readFileSync(join(LIB, path), 'utf8').matchAll(/for example ([A-Z]\w*\.\w+\([^()]*\))/g)])
      .map(([, code = '']) => code)
      .filter((code) => !code.includes('...')),
  ),
].sort();

function moduleOf(code: string): string {
  const [name = ''] = code.split('.');
  return Object.keys(MODULES).find((module) => name in MODULES[module]!) ?? `no module has ${name}`;
}

describe('an example in an error message', () => {
  it('is found', () => {
    expect(examples.length).toBeGreaterThan(5);
    expect(examples).toContain('MachineOs.altContainer()');
  });

  it('compiles', () => {
    const programs = examples.map((code, i) => {
      const text = `import { ${code.split('.')[0]} } from '${moduleOf(code)}';\n\n${code};\n`;
      return { page: `advice-${i}`, line: 1, language: 'ts', text, fails: false, shown: [] };
    });
    expect(typeFaults(programs)).toEqual([]);
  });

  it.each(examples.filter((code) => !code.includes('fromDirectory')))('does not throw: %s', (code) => {
    const [, name = '', method = '', args = ''] = /^(\w+)\.(\w+)\((.*)\)$/.exec(code) ?? [];
    const owner = MODULES[moduleOf(code)]?.[name] as Readonly<Record<string, (...all: unknown[]) => unknown>>;
    const given = new Function(`return [${args}]`)() as unknown[];
    expect(() => owner[method]!(...given)).not.toThrow();
  });
});
