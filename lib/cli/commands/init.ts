import { resolve } from 'node:path';

import { KvorumError } from '../../core/errors/error';
import { toPrintable } from '../../core/errors/printable';
import { quoteBashWord } from '../../core/output/bash-word';
import { DeckhouseRelease } from '../../deckhouse/release';
import { KubernetesVersion } from '../../kubeadm/facts/kubernetes-version';
import type { Choices } from '../../tools/scaffold/choices';
import { needsSshKey, NEW_PROGRAM } from '../../tools/scaffold/choices';
import { projectFiles } from '../../tools/scaffold/project-files';
import { askForSshKey, readSshKey } from '../../tools/scaffold/ssh-key';
import { createProject, packageNameFor, requireEmptyFolder } from '../../tools/scaffold/write-project';
import { UsageError } from '../../tools/system/errors';
import type { Ask } from '../../tools/system/question';
import { terminalQuestion } from '../../tools/system/question';
import type { TextSink } from '../../tools/system/text-sink';
import { COMMANDS } from '../args/command-table';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';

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
 * @param ask Prompts for values that no option sets. Undefined if the run is not interactive.
 */
export function init(
  { positionals, values }: Args<'init'>,
  out: TextSink,
  _err: TextSink,
  ask: Ask | undefined = terminalQuestion(),
): number {
  const [given = '.', more] = positionals;
  if (more !== undefined) throw new UsageError(`only one folder can be given: ${JSON.stringify(more)} is one too many`);
  const folder = resolve(given);
  requireEmptyFolder(folder, given);
  const choices = collectChoices(values, packageNameFor(folder), values.yes === true ? undefined : ask);
  const files = createProject(folder, (packages) => projectFiles(choices, packages));
  out.write(nextSteps(given, files));
  return EXIT.ok;
}

function collectChoices(values: Args<'init'>['values'], name: string, ask: Ask | undefined): Choices {
  const choose = <K extends keyof typeof DEFAULTS>(
    option: K,
    except?: string,
  ): (typeof OPTIONS)[K]['choices'][number] => {
    const { description } = OPTIONS[option];
    const choices = OPTIONS[option].choices.filter((choice) => choice !== except);
    const answer = values[option] ?? ask?.(`${description.replace(/ \(.*/, '')}?`, DEFAULTS[option], choices);
    return (answer ?? DEFAULTS[option]) as (typeof OPTIONS)[K]['choices'][number];
  };
  const cluster = checkedClusterName(values.name ?? 'prod');
  const isLibvirt = values.infrastructure === 'libvirt';
  if (isLibvirt && values.distribution === 'deckhouse') {
    throw new UsageError(
      'Deckhouse cannot use machines on libvirt: use --distribution kubeadm, or --infrastructure hosts',
    );
  }
  if (values.os !== undefined && values.distribution === 'deckhouse') {
    throw new UsageError('--os does not apply to Deckhouse: use --distribution kubeadm, or leave out --os');
  }
  const givenKey = values['ssh-key'] === undefined ? undefined : readSshKey(values['ssh-key']);
  const distribution = isLibvirt || values.os !== undefined ? 'kubeadm' : choose('distribution');
  const infrastructure = choose('infrastructure', distribution === 'deckhouse' ? 'libvirt' : undefined);
  const os =
    distribution === 'kubeadm' ? choose('os', infrastructure === 'yandex' ? 'flatcar' : undefined) : DEFAULTS.os;
  if (os === 'flatcar' && infrastructure === 'yandex') {
    throw new UsageError('Yandex Cloud has no public Flatcar image: use --os debian or --os ubuntu');
  }
  const usual = NEW_PROGRAM[distribution];
  const release = checkedRelease(distribution, values.release ?? ask?.('which release?', usual, undefined) ?? usual);
  const hasVirtualIp = distribution === 'kubeadm' && infrastructure !== 'yandex';
  const masters = Number(choose('masters', hasVirtualIp ? '7' : undefined));
  if (hasVirtualIp && masters === 7) {
    throw new UsageError('at most five masters can share a virtual IP: use --masters 3 or --masters 5');
  }
  return {
    name,
    cluster,
    distribution,
    release,
    infrastructure,
    os,
    masters,
    sshKey: givenKey ?? (needsSshKey({ infrastructure, os }) && ask !== undefined ? askForSshKey(ask) : undefined),
    ci: choose('ci'),
    esm: values.esm === true,
  };
}

/** The name becomes part of DNS names, and of the names of cloud resources. */
function checkedClusterName(name: string): string {
  if (/^[a-z](?:[a-z0-9-]{0,18}[a-z0-9])?$/.test(name)) return name;
  throw new UsageError(
    `--name ${JSON.stringify(name)} is not valid: use up to 20 lower-case letters, digits and inner hyphens, starting with a letter`,
  );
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

function nextSteps(given: string, files: readonly string[]): string {
  const steps = [
    ...(given === '.' ? [] : [[`cd ${toPrintable(quoteBashWord(given))}`, '']]),
    ['npm install', ''],
    ['npm run preview', 'writes all files to preview/, with placeholders for secrets'],
    ['npm test', ''],
  ].map(([command = '', description = '']) => `  ${description === '' ? command : `${command}   # ${description}`}\n`);
  const place = given === '.' ? 'the current folder' : toPrintable(given);
  return `Created ${files.join(', ')} in ${place}.\n\nNext:\n${steps.join('')}\nREADME.md has the commands that create the cluster.\n`;
}
