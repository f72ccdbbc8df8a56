/** Finds out which flags and admission plugins the binaries of a Kubernetes release accept. No component is started. */
import { must, run } from '../run';
import { judge } from '../shared';
import type { Component, Minor } from './releases';
import { binaryName, COMPONENTS } from './releases';

/** One section of `COMPONENT_FLAGS`: names by the range of minor versions that have them, such as `31-33`. */
export type NamesByRange = Readonly<Record<string, readonly string[]>>;

/** The key of a section of `COMPONENT_FLAGS`. */
export type Section = keyof typeof COMPONENTS | 'admissionPlugins';

/** Passed last, so that parsing always fails and the component never starts. */
const INVALID_FLAG = 'no-such-flag';

/** The names that a section lists for a minor version, sorted. */
export function listedNames(ranges: NamesByRange, minor: number): readonly string[] {
  return Object.entries(ranges)
    .flatMap(([range, names]) => {
      const [since = 0, until = 0] = range.split('-').map(Number);
      return since <= minor && minor <= until ? names : [];
    })
    .sort();
}

/**
 * The names of a section that the binary of a minor version accepts, sorted.
 *
 * A binary cannot list its hidden flags, so each flag that `ranges` has for any version and `--help` lacks is passed to it.
 */
export async function acceptedNames(section: Section, ranges: NamesByRange, minor: Minor): Promise<readonly string[]> {
  if (section === 'admissionPlugins') return admissionPlugins(minor);
  const command = COMPONENTS[section];
  const accepted = new Set((await helpByFlag(command, minor)).keys());
  for (const flag of Object.values(ranges).flat()) {
    if (!accepted.has(flag) && (await acceptsFlag(command, minor, flag))) accepted.add(flag);
  }
  return [...accepted].sort();
}

/** The first line of each flag's description in `--help`. */
export async function helpByFlag(command: Component, minor: Minor): Promise<ReadonlyMap<string, string>> {
  const help = await must(judge(binaryName(command, minor)), ['--help']);
  const lines = [...help.matchAll(/^ {2}(?:-\w, | {4})--([\w-]+)(.*)$/gm)];
  if (lines.length === 0) throw new Error(`${command} 1.${minor} lists no flags:\n${help}`);
  return new Map(lines.map(([, flag = '', description = '']) => [flag, description]));
}

/** Passes one flag per call: the parser stops at the first unknown flag or invalid value, and no value suits all flags. */
async function acceptsFlag(command: Component, minor: Minor, flag: string): Promise<boolean> {
  const { stderr } = await run(judge(binaryName(command, minor)), [`--${flag}=?`, `--${INVALID_FLAG}`]);
  const unknown = /unknown flag: --([\w-]+)/.exec(stderr)?.[1];
  if (unknown === flag) return false;
  if (unknown === INVALID_FLAG || stderr.includes('invalid argument')) return true;
  throw new Error(`unexpected output of ${command} 1.${minor} for --${flag}:\n${stderr}`);
}

/** kube-apiserver builds this part of its help from the registry of plugins, so the list is complete. */
async function admissionPlugins(minor: Minor): Promise<readonly string[]> {
  const description = (await helpByFlag('kube-apiserver', minor)).get('enable-admission-plugins') ?? '';
  const list = /list of admission plugins: ([\w, ]+)\./.exec(description)?.[1];
  if (list === undefined) throw new Error(`kube-apiserver 1.${minor} lists no admission plugins: ${description}`);
  return list.split(', ').sort();
}
