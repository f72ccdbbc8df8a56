import { withValues } from '../../core/output/bash-source';
import { quoteBashWord } from '../../core/output/bash-word';
import { defineFail, prelude } from '../../core/output/prelude';
import type { RunbookCluster } from '../cluster';
import type { RunbookHost } from '../host';
import type { RunbookCommand, RunbookCopy, Step } from '../step';
import { HARMLESS_STEP_IDS } from '../step';
import type { RunbookText } from '../text';
import { extractBashMessages, text } from '../text';
import { addresses, askedOnly, remoteFunction } from './addresses';
import { HELP, IS_KNOWN, IS_UNFINISHED, requirements } from './beginning';
import { FORMAT } from './format';
import { ANSWER, hostFunctions } from './host-functions';
import { hostKeyPrompts } from './host-keys';
import hosts from './hosts.sh';
import { identityChecks, identityQuestion, loadIdentity } from './identity';
import kubectl from './kubectl.sh';
import { formatMessage, languageOf } from './language';
import { removeUnusedFunctions, SharedFunctions } from './link';
import type { ScriptOption } from './option';
import { branchOf, checkOf, variableOf } from './option';
import optionsPart from './options.sh';
import planPart from './plan.sh';
import { quoteExpanding, toComment } from './quote';
import run from './run.sh';
import stepsPart from './steps.sh';
import transport from './transport.sh';
import { unusedSpaceWarning } from './unused-space';
import { VERIFY_REPAIR } from './verify-repair';

/** Everything that a script is made of. */
export interface ScriptInput {
  readonly cluster: RunbookCluster;
  /** The name of the operation: `replace-master`. */
  readonly operation: string;
  /** Its purpose, in one line. */
  readonly purpose: string;
  /** A notice after the purpose. @default - the cluster's notice */
  readonly notice?: RunbookText | undefined;
  readonly options: readonly ScriptOption[];
  /** Lines that set more variables before the first step. */
  readonly opening: string;
  /** The messages that they print. @default - none */
  readonly messages?: readonly RunbookText[] | undefined;
  /** Variables that are passed to hosts, in addition to the option variables. */
  readonly variables: readonly string[];
  /** Whether hosts need the etcd server binary. */
  readonly runsEtcd: boolean;
  /** Whether a step uses the operator's kubectl. */
  readonly usesKubectl: boolean;
  /** Hosts that are not yet part of the cluster. */
  readonly newHosts: readonly RunbookHost[];
  readonly steps: readonly Step[];
  /** The digest of the plan, which ends the journal. */
  readonly hash: string;
  /**
   * The next thing to do, one line.
   *
   * @default - nothing
   */
  readonly afterwards?: RunbookText;
  /** Replaces it under `kvorum apply`. @default - `afterwards` */
  readonly afterApply?: RunbookText | undefined;
  /** Replaces it if no step had anything to do. @default - `afterwards` */
  readonly ifUnchanged?: RunbookText | undefined;
}

/** A part of a script, with its placeholders filled in. */
export function part(text: string, values?: Readonly<Record<string, string>>): string {
  return withValues(text.trimEnd(), { format: FORMAT, ...values });
}

/** Renders a runbook as a single bash file. */
export function renderScript(input: ScriptInput): string {
  const { cluster, steps, afterwards = text('Done.'), afterApply = afterwards, ifUnchanged = afterwards } = input;
  // Steps of one kind have the same commands. See stepsProblem.
  const kinds = [...new Map(steps.map((step) => [step.kind, step])).values()];
  const identityMessages = Object.values(identityChecks(cluster, input.options, input.usesKubectl)).flatMap(
    extractBashMessages,
  );
  const warning = unusedSpaceWarning(cluster, steps);
  const hostKeys = hostKeyPrompts(cluster, steps);
  const shared = new SharedFunctions([...kinds.flatMap(codeOf), input.opening], sentVariables(input));
  const messages = [...steps.flatMap(wordsOf), ...identityMessages, ...extractBashMessages(warning + hostKeys)];
  const library = [
    renderDefinitions(input, shared.hostCode),
    [
      part(transport, { remote: remoteFunction(cluster) }),
      // The arbiter runs only an etcd member, so nothing else can be checked on it.
      part(hosts, { arbiter: cluster.arbiter === undefined ? '' : `${cluster.arbiter} ` }),
    ].join('\n'),
    ...(cluster.hasKubernetes ? [part(kubectl)] : []),
    languageOf([
      ...messages,
      ...(input.messages ?? []),
      ...extractBashMessages(hosts + run + stepsPart + optionsPart + planPart),
      afterwards,
      afterApply,
      ifUnchanged,
    ]),
    part(run, {
      prelude: prelude('ask_to_type', 'take_lock', 'with_progress', 'runbook_command', 'show_path'),
      harmless_ids: HARMLESS_STEP_IDS.source,
      refuse: defineFail({ name: 'refuse', prefix: '$operation: ', code: 10 }),
    }),
    VERIFY_REPAIR,
    ...(hostKeys === '' ? [] : [hostKeys]),
    part(stepsPart),
  ];
  const stepFunctions = shared.removeFrom(kinds.flatMap((step) => functionsOf(step, cluster)).join('\n'));
  const sections = [
    renderHeader(input),
    HELP,
    ...library,
    `# --- checks and actions\n\n${shared.workstationCode}${stepFunctions}`,
    renderPreamble({ ...input, opening: shared.removeFrom(`${input.opening}\n`).trimEnd() }),
    part(planPart, {
      all_steps: `all_steps() {\n${steps.map(stepCall).join('\n')}\n}`,
      warning,
      last: formatMessage(afterwards.en),
      last_if_unchanged:
        ifUnchanged === afterwards
          ? ''
          : `if [ -z "$changed" ]; then last_message=${formatMessage(ifUnchanged.en)}; fi`,
      last_under_apply:
        afterApply === afterwards ? '' : `if is_under_apply; then last_message=${formatMessage(afterApply.en)}; fi`,
    }),
  ];
  return removeUnusedFunctions(`${sections.join('\n\n')}\n`, library);
}

function codeOf({ question, commands, fallback = '', toType = '', interactive = '' }: Step): readonly string[] {
  return [question, ...commands.map(commandLines), fallback, toType, interactive];
}

function renderHeader({ cluster, operation, purpose, options, notice = cluster.parts.notice }: ScriptInput): string {
  const usage = options.map(({ name, type, otherwise }) => {
    const word = type === 'flag' ? `--${name}` : `--${name} ${type.toUpperCase()}`;
    return otherwise === undefined ? word : `[${word}]`;
  });
  const help = [
    ...options.map(({ name, help: line }) => `  --${name.padEnd(10)} ${line.en}`),
    ...(cluster.parts.itself === undefined
      ? []
      : ['  --address NAME=IP  the address of a master, if kubectl does not answer; repeat for each']),
  ];
  const lines = [
    `${purpose} Cluster: ${cluster.name}.`,
    ...(notice === undefined ? [] : [notice.en]),
    '',
    `  ${operation}.sh ${usage.join(' ')}`.trimEnd(),
    '',
    ...help,
    '  --check      show which steps are done, and change nothing',
    '  --until STEP stop after this step',
    '  --fixes FINDING  end by checking that status.sh no longer has this finding',
    '  --powered-off MASTER,...  confirm that these masters are off, if the script cannot tell and asks for it',
    '  --accept-host-keys  trust the SSH keys of new hosts. A changed key is never accepted',
    '  --lang ru    print messages in Russian (the default if LANG is Russian)',
    '',
    `${operation}.md describes the same steps. You can interrupt and rerun this script at any time: it checks the cluster to see what is done.`,
    "Hosts are reached with ssh and the program's `login`, or with the command in KVORUM_SSH, which is called with an address and a command to run.",
    ...(cluster.hasKubernetes ? ['The local kubectl is used, or the command in KVORUM_KUBECTL.'] : []),
    'Exit codes: 0 done, 4 the finding remains, 5 it could not be checked, 10 nothing was changed, 20 timed out, 30 canceled by you.',
  ];
  return `#!/usr/bin/env bash\n${toComment(lines.join('\n'))}`;
}

/** The variables that hosts get. */
function sentVariables({ cluster: { hasEtcd }, options, variables, steps }: ScriptInput): readonly string[] {
  const printed = steps.flatMap(({ commands }) => commands.flatMap((one) => ('prints' in one ? [one.prints!] : [])));
  const own = [
    'cluster',
    ...(hasEtcd ? ['etcd', 'tools'] : ['avoid']),
    ...['addresses', 'its_name', 'its_address', 'given_seconds', 'KVORUM_NAMES'],
  ];
  return [...new Set([...own, ...options.map(variableOf), ...variables, ...printed])];
}

function renderDefinitions(input: ScriptInput, stepFunctions: string): string {
  const { cluster, operation, hash, newHosts, runsEtcd } = input;
  const { name, etcd, hasEtcd } = cluster;
  const tools = new Set(['etcdctl', etcd.snapshotTool, ...(runsEtcd ? ['etcd'] : [])]);
  return [
    requirements(10),
    '',
    IS_KNOWN,
    IS_UNFINISHED,
    ANSWER,
    '',
    '# --- the cluster',
    '',
    `cluster=${quoteBashWord(name)} operation=${operation}`,
    `plan=${hash}`,
    ...(hasEtcd ? [`etcd=${etcd.version} tools=${quoteBashWord([...tools].join(' '))}`] : []),
    loadIdentity(name),
    identityQuestion(cluster),
    addresses(cluster, newHosts),
    '# Hosts get these variables.',
    `shared=${quoteBashWord(sentVariables(input).join(' '))}`,
    hostFunctions(cluster, ['answer', 'is_known'], stepFunctions),
  ].join('\n');
}

/** The functions for a kind of step: its check and its action. */
function functionsOf(step: Step, { parts }: RunbookCluster): readonly string[] {
  const { kind, title, question, commands, fallback, diagnosis, toType, interactive } = step;
  const body = commands.map(commandLines).join('\n');
  const about = parts.itself === undefined ? 'about "$1"' : 'find_masters\nabout "$1"';
  return [
    `# ${title.en}`,
    `is_${kind}() {\n${about}\n${question}\n}`,
    ...(body === '' ? [] : [`do_${kind}() {\n${about}\n${body}\n}`]),
    ...(fallback === undefined ? [] : [`fallback_${kind}() {\n${fallback}\n}`]),
    ...(diagnosis === undefined ? [] : [`diagnose_${kind}() {\n${diagnosis}\n}`]),
    ...(toType === undefined ? [] : [`type_${kind}() {\n${toType}\n}`]),
    ...(interactive === undefined ? [] : [`interact_${kind}() {\n${interactive}\n}`]),
    '',
  ];
}

function commandLines(command: RunbookCommand | RunbookCopy): string {
  if ('copy' in command) {
    const { copy, path, local } = command;
    return copy === 'send'
      ? `send ${quoteExpanding(local)} "$1" ${quoteExpanding(path)}`
      : `fetch ${copy === 'fetch' ? 'serving' : '"$1"'} ${quoteExpanding(path)} ${quoteExpanding(local)}`;
  }
  const { on, run: lines, prints } = command;
  if (on === 'workstation') return lines;
  const call = `on ${on === 'host' ? '"$1"' : 'serving'} << 'HOST'\n${lines}\nHOST`;
  return prints === undefined ? call : `${prints}=$(${call}\n)`;
}

/** The kinds of shared steps that change nothing in the cluster, and the kinds that run on one host at a time. */
const HARMLESS = ['find_tools', 'back_up', 'prepare_restore'];
const IN_TURN = ['stop_etcd', 'start_etcd'];

/** The step kinds that a script lists: its own, and all shared kinds even if it does not use them. */
function namesOf(shared: readonly string[], steps: readonly Step[]): string {
  return quoteBashWord([...new Set([...shared, ...steps.map(({ kind }) => kind)])].join(' '));
}

function renderPreamble({ cluster, options, opening, steps, usesKubectl }: ScriptInput): string {
  const isAsked = cluster.parts.itself !== undefined;
  const lines = (all: readonly string[]): string => all.join('\n');
  const { ofKubectl, ofHosts } = identityChecks(cluster, options, usesKubectl);
  return part(optionsPart, {
    check_kubectl: ofKubectl,
    check_hosts: ofHosts,
    give_address: askedOnly(cluster, 'give_address'),
    harmless: namesOf(
      HARMLESS,
      steps.filter(({ isHarmless }) => isHarmless),
    ),
    in_turn: namesOf(
      IN_TURN,
      steps.filter(({ isInTurn }) => isInTurn),
    ),
    unset: lines([...options.map((option) => `${variableOf(option)}=''`), ...(isAsked ? ['given=()'] : [])]),
    take: lines([
      ...options.map((option) => `    ${branchOf(option)}`),
      ...(isAsked ? ['    --address) value "$@" && given+=("$2") && shift ;;'] : []),
    ]),
    choose_cluster: cluster.hasKubernetes
      ? 'command -v "${kubectl[0]}" > /dev/null || refuse "${kubectl[0]} was not found"\npin_cluster'
      : '',
    check: lines([
      ...(isAsked ? [askedOnly(cluster, 'ask'), 'for one in "${given[@]}"; do give_address "$one"; done'] : []),
      ...options.flatMap((option) => checkOf(option, cluster)),
    ]),
    ids: steps.map(({ id }) => id).join(' '),
    demand_addresses: askedOnly(cluster, 'demand_addresses'),
    opening,
  });
}

/** The messages that a step prints for the operator. */
function wordsOf({ title, back, isByHand, expect, messages = [] }: Step): readonly RunbookText[] {
  return [title, back, ...messages, ...(isByHand === true ? [expect] : [])];
}

function stepCall({ id, kind, seconds, hosts: names, title, back, confirm = '', isByHand, expect }: Step): string {
  const words = [
    id,
    kind,
    `${seconds}`,
    quoteExpanding(names.join(' ')),
    formatMessage(title.en),
    formatMessage(back.en),
  ];
  const hint = isByHand === true ? expect.en : '';
  const more =
    hint === '' ? (confirm === '' ? [] : [quoteExpanding(confirm)]) : [quoteExpanding(confirm), formatMessage(hint)];
  return ['step', ...words, ...more].join(' ');
}
