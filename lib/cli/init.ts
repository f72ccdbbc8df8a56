import { mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';

import { KvorumError } from '../core/errors/error';
import { printable } from '../core/errors/printable';
import { bashWord } from '../core/output/bash-word';
import { DeckhouseRelease } from '../deckhouse/release';
import { KubernetesVersion } from '../kubeadm/kubernetes/kubernetes-version';
import { CommandFault, UsageError } from './command-faults';
import { COMMANDS, NEW_PROGRAM } from './command-table';
import { EXIT } from './exit-codes';
import type { Choices } from './init/choices';
import { needsSshKey } from './init/choices';
import { findOrigin } from './init/origin';
import { packSelf } from './init/package-archive';
import type { Versions } from './init/project-files';
import { projectFiles } from './init/project-files';
import { askForSshKey, readSshKey } from './init/ssh-key';
import { packageFolder, packageManifest } from './package-manifest';
import type { Given } from './parse';
import type { Ask } from './question';
import { terminalQuestion } from './question';
import type { TextSink } from './text-sink';

const { options: OPTIONS } = COMMANDS.init;
const DEFAULTS = {
  distribution: 'deckhouse',
  masters: '3',
  infrastructure: 'hosts',
  os: 'debian',
  ci: 'github',
} as const;

/**
 * Writes a new program for a cluster.
 *
 * @param ask Asks for what no option says; undefined where nobody can answer.
 */
export function init(
  { words, values }: Given<'init'>,
  out: TextSink,
  _err: TextSink,
  ask: Ask | undefined = terminalQuestion(),
): number {
  const [given = '.', more] = words;
  if (more !== undefined) throw new UsageError(`only one folder can be given: ${JSON.stringify(more)} is one too many`);
  const folder = resolve(given);
  refuseUsed(folder, given);
  const choices = choicesOf(values, nameOf(folder), values.yes === true ? undefined : ask);
  const files = createProject(folder, (packages) => projectFiles(choices, packages));
  out.write(nextSteps(given, files));
  return EXIT.fine;
}

/** Writes a project that depends on this copy of the library, and returns the paths of its files. */
export function createProject(
  folder: string,
  filesFor: (versions: Versions) => Readonly<Record<string, string>>,
): readonly string[] {
  const { version, peerDependencies, devDependencies } = packageManifest();
  const origin = findOrigin(packageFolder(), version);
  // A path outside of the program's repository would exist only on this machine.
  const archive = `vendor/kvorum-${version}.tgz`;
  const kvorum = origin.type === 'git' ? origin.url : origin.type === 'registry' ? `^${version}` : `file:${archive}`;
  const files = {
    ...filesFor({ ...devDependencies, ...peerDependencies, kvorum }),
    ...(origin.type === 'other' && { [archive]: packSelf() }),
  };
  writeProject(folder, files);
  return Object.keys(files);
}

/** Writes new files below a folder. */
export function writeProject(folder: string, files: Readonly<Record<string, string | Buffer>>): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    // Another process may have made one since the folder was looked at.
    writeFileSync(join(folder, path), content, { flag: 'wx' });
  }
}

export function refuseUsed(folder: string, given: string, example = 'kvorum init my-cluster'): void {
  const known = statSync(folder, { throwIfNoEntry: false });
  if (known === undefined) return;
  if (!known.isDirectory()) throw new CommandFault(`${given} is a file: choose a new or empty folder`);
  // A repository that has just been made or cloned is empty, too.
  const [other] = readdirSync(folder).filter((name) => name !== '.git');
  if (other !== undefined) {
    throw new CommandFault(`${given} is not empty (${other}): choose a new or empty folder, for example ${example}`);
  }
}

function choicesOf(values: Given<'init'>['values'], name: string, ask: Ask | undefined): Choices {
  const choose = <K extends keyof typeof DEFAULTS>(
    option: K,
    except?: string,
  ): (typeof OPTIONS)[K]['choices'][number] => {
    const { says } = OPTIONS[option];
    const choices = OPTIONS[option].choices.filter((choice) => choice !== except);
    const answer = values[option] ?? ask?.(`${says.replace(/ \(.*/, '')}?`, DEFAULTS[option], choices);
    return (answer ?? DEFAULTS[option]) as (typeof OPTIONS)[K]['choices'][number];
  };
  const isLibvirt = values.infrastructure === 'libvirt';
  if (isLibvirt && values.distribution === 'deckhouse') {
    throw new UsageError(
      'Deckhouse cannot use machines on libvirt: use --distribution kubeadm, or --infrastructure hosts',
    );
  }
  if (values.os !== undefined && values.distribution === 'deckhouse') {
    throw new UsageError('a Deckhouse program does not name its system: use --distribution kubeadm, or leave out --os');
  }
  const givenKey = values['ssh-key'] === undefined ? undefined : readSshKey(values['ssh-key']);
  const distribution = isLibvirt || values.os !== undefined ? 'kubeadm' : choose('distribution');
  const usual = NEW_PROGRAM[distribution];
  const release = checkedRelease(distribution, values.release ?? ask?.('which release?', usual, undefined) ?? usual);
  const infrastructure = choose('infrastructure', distribution === 'deckhouse' ? 'libvirt' : undefined);
  const os =
    distribution === 'kubeadm' ? choose('os', infrastructure === 'yandex' ? 'flatcar' : undefined) : DEFAULTS.os;
  if (os === 'flatcar' && infrastructure === 'yandex') {
    throw new UsageError('Yandex Cloud has no public Flatcar image: use --os debian or --os ubuntu');
  }
  return {
    name,
    distribution,
    release,
    infrastructure,
    os,
    masters: Number(choose('masters')),
    sshKey: givenKey ?? (needsSshKey({ infrastructure, os }) && ask !== undefined ? askForSshKey(ask) : undefined),
    ci: choose('ci'),
    esm: values.esm === true,
  };
}

function checkedRelease(distribution: Choices['distribution'], release: string): string {
  try {
    if (distribution === 'kubeadm') KubernetesVersion.of(release);
    else DeckhouseRelease.of(release);
    return release;
  } catch (e) {
    if (!KvorumError.isKvorumError(e)) throw e;
    throw new UsageError(`--release ${JSON.stringify(release)} is not supported: use ${e.allowed}`);
  }
}

/** A name that npm takes. */
export function nameOf(folder: string): string {
  const words = basename(folder)
    .toLowerCase()
    .split(/[^a-z0-9]/);
  const name = words.filter((word) => word !== '').join('-');
  return name === '' || name === 'kvorum' ? 'my-cluster' : name;
}

function nextSteps(given: string, files: readonly string[]): string {
  const steps = [
    ...(given === '.' ? [] : [[`cd ${printable(bashWord(given))}`, '']]),
    ['npm install', ''],
    ['npm run preview', 'writes all files to preview/, with placeholders for secrets'],
    ['npm test', ''],
  ].map(([command = '', says = '']) => `  ${says === '' ? command : `${command}   # ${says}`}\n`);
  return `Created ${files.join(', ')} in ${printable(given)}.\n\nNext:\n${steps.join('')}\nREADME.md has the commands that create the cluster.\n`;
}
