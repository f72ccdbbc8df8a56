import type { IConstruct } from 'constructs';

import { propertyPath, show } from '../../../core/errors/format';
import { fieldAt, itemsAt } from '../../../core/schema/fields-at';
import type { NodeGroupConfigurationSpec } from '../../kinds/node-group-configuration';
import { formatNames } from '../engine/listed';
import { objectRule, treeRule } from '../engine/rule';
import { findUnclosedBlock } from './bash-blocks';

interface ConfigurationBody {
  readonly spec: NodeGroupConfigurationSpec;
}

const KIND = ['NodeGroupConfiguration'];
const ALL = '*';

export const GROUPS_OF_CONFIGURATION_EXIST = treeRule(
  {
    code: 'KV3821',
    level: 'error',
    advice: true,
    title: 'a node configuration names a group that does not exist',
    explanation: 'The step would run nowhere.',
    fix: 'create the group, or declare one that is created elsewhere: ExistingObjects.of(scope).addNodeGroup(name)',
    source: 'our own; the platform accepts it',
  },
  (tree, report) => {
    // Deckhouse creates the master group if it is missing.
    const known = new Set(['master', ...tree.nodeGroups.map((group) => group.name)]);
    for (const { scope, fields } of tree.own<ConfigurationBody>('NodeGroupConfiguration')) {
      fields.spec.nodeGroups.forEach((name, i) => {
        if (name === ALL || known.has(name) || tree.exists(`NodeGroup/${name}`)) return;
        report(scope, `spec.nodeGroups[${i}]`, {
          message: `the node group ${show(name)} does not exist`,
          given: name,
          allowed: formatNames(known),
        });
      });
    }
  },
);

const GROUP_LABEL = 'node.deckhouse.io/group';

export const SELECTED_GROUPS_EXIST = treeRule(
  {
    code: 'KV3827',
    level: 'warning',
    title: 'an object selects a node group that does not exist',
    explanation:
      'An ingress controller without a node never becomes ready, and an installation waits for it. A LocalPathProvisioner or ' +
      'a NodeUser has no effect. This is checked only if the program has node groups.',
    fix: 'create the group, or declare one that is created elsewhere: ExistingObjects.of(scope).addNodeGroup(name)',
    source: 'our own; the platform accepts it',
  },
  (tree, report) => {
    if (tree.nodeGroups.length === 0) return;
    const known = new Set(['master', ...tree.nodeGroups.map((group) => group.name)]);
    const check = (scope: IConstruct, property: string, name: unknown): void => {
      if (typeof name !== 'string' || name === ALL || known.has(name) || tree.exists(`NodeGroup/${name}`)) return;
      report(scope, property, {
        message: `the node group ${show(name)} does not exist`,
        given: name,
        allowed: formatNames(known),
      });
    };
    for (const { scope, fields } of tree.own('IngressNginxController')) {
      check(
        scope,
        propertyPath('spec.nodeSelector', GROUP_LABEL),
        fieldAt(fields, 'spec', 'nodeSelector', GROUP_LABEL),
      );
    }
    for (const { scope, fields } of [...tree.own('LocalPathProvisioner'), ...tree.own('NodeUser')]) {
      itemsAt(fields, 'spec', 'nodeGroups').forEach((name, i) => check(scope, `spec.nodeGroups[${i}]`, name));
    }
  },
);

export const BLOCKS_ARE_CLOSED = objectRule<ConfigurationBody>(
  {
    code: 'KV3828',
    level: 'error',
    advice: true,
    title: 'bash cannot parse a node configuration',
    explanation:
      'Nodes repeat a step that fails, and take no other update meanwhile. Scripts with template blocks are not checked.',
    fix: 'close each `if` with `fi`, each `do` with `done`, and each `case` with `esac`; `bash -n` finds the line',
    source: 'bash',
  },
  KIND,
  ({ fields: { spec } }, report) => {
    // The branches of a template need not be complete on their own.
    if (languageOf(spec.content) !== undefined || actionsOf(spec.content).actions.some((action) => OPENS.test(action)))
      return;
    const message = findUnclosedBlock(spec.content);
    if (message !== undefined) report('spec.content', { message });
  },
);

export const ALL_STANDS_ALONE = objectRule<ConfigurationBody>(
  {
    code: 'KV3822',
    level: 'error',
    advice: true,
    title: 'a node configuration lists `*` together with names',
    explanation:
      'With `*` in the list the other entries have no effect. A group or family cannot be excluded: list ' +
      'the ones you want.',
    fix: 'leave `*` alone in the list, or list the ones you want',
    source: 'our own; the platform accepts it',
  },
  KIND,
  ({ fields: { spec } }, report) => {
    for (const key of ['nodeGroups', 'bundles'] as const) {
      if (spec[key].length < 2 || !spec[key].includes(ALL)) continue;
      report(`spec.${key}`, {
        message: '`*` is listed together with names',
        given: spec[key].join(', '),
        allowed: '`*` alone, or names',
      });
    }
  },
);

export const CONFIGURATION_HAS_CONTENT = objectRule<ConfigurationBody>(
  {
    code: 'KV3823',
    level: 'error',
    advice: true,
    title: 'a node configuration does nothing',
    explanation: 'Its content is empty.',
    fix: 'write a script into content, or remove the configuration',
    source: 'our own; the platform accepts it',
  },
  KIND,
  ({ fields: { spec } }, report) => {
    if (spec.content.trim() === '') report('spec.content', { message: 'the script is empty' });
  },
);

export const CONFIGURATION_IS_A_SCRIPT = objectRule<ConfigurationBody>(
  {
    code: 'KV3826',
    level: 'error',
    advice: true,
    title: 'a node configuration is not a shell script',
    explanation:
      'Nodes run the content with bash, whatever its name or its first line say. A settings file is taken for commands that do ' +
      'not exist, and the step is tried again forever. A script may write such a file.',
    fix: 'write a shell script that puts the settings where they belong',
    source: "Deckhouse's bashible",
  },
  KIND,
  ({ fields: { spec } }, report) => {
    const language = languageOf(spec.content);
    if (language === undefined) return;
    report('spec.content', {
      message: `the content is ${language}, but it is run as a bash script`,
      given: show(firstLine(spec.content)),
    });
  },
);

export const NAME_SUGGESTS_A_SCRIPT = objectRule<ConfigurationBody>(
  {
    code: 'KV3829',
    level: 'warning',
    title: 'a node configuration is named like a settings file',
    explanation: 'Nodes run the content with bash, whatever its name. That works only if the content is a script.',
    fix: 'give it the ending .sh, and check that the content is a script',
    source: "Deckhouse's bashible",
  },
  KIND,
  ({ name, fields: { spec } }, report) => {
    const ending = /\.(ya?ml|toml|json|ini|conf)$/.exec(name)?.[0];
    if (ending === undefined || languageOf(spec.content) !== undefined) return;
    const details = { message: 'the name suggests a settings file, but the content is run with bash', given: name };
    report('metadata.name', { ...details, fix: `name it ${name.slice(0, -ending.length)}.sh` });
  },
);

/** The shebang line if there is one, otherwise the first line that is neither empty nor a comment. */
function firstLine(content: string): string {
  const lines = content.split('\n').map((line) => line.trim());
  return lines.find((line) => line !== '' && (line.startsWith('#!') || !line.startsWith('#'))) ?? '';
}

const SHELL = /^#!\s*\S*\/(env\s+)?(ba|da|z|k)?sh\b/;

/** Typical first lines of other languages, none of which is a bash command. A bash test has a space after its bracket. */
const LANGUAGES: readonly (readonly [language: string, first: RegExp])[] = [
  ['a JSON file', /^[{[]\s*"[^"]*"\s*[\]:,]/],
  ['a TOML file', /^(\[\[?["'\w][^\]]*\]\]?|[\w.-]+\s+=\s.*)$/],
  ['a YAML file', /^(---|%YAML.*|- [\w"'].*|["'\w][\w."'/-]*:(\s.*)?)$/],
];

function languageOf(content: string): string | undefined {
  const first = firstLine(content);
  if (first.startsWith('#!')) return SHELL.test(first) ? undefined : 'a script for another interpreter';
  // In bash a brace opens a command group, so treat it as JSON only if a string and a colon follow.
  if (/^\s*\{\s*"[^"\n]*"\s*:/.test(content)) return 'a JSON file';
  return LANGUAGES.find(([, pattern]) => pattern.test(first))?.[0];
}

export const TEMPLATES_ARE_CLOSED = objectRule<ConfigurationBody>(
  {
    code: 'KV3825',
    level: 'error',
    advice: true,
    title: 'a template in a node configuration is not closed',
    explanation:
      'The script is a Go template: each `{{` needs its `}}`, each `if`, `range`, `with`, `block` and ' +
      '`define` its `end`. ' +
      'A script that cannot be parsed never reaches the nodes.',
    fix: 'close it: each `{{` needs its `}}`, each `if`, `range`, `with`, `block` and `define` its `end`',
    source: 'our own',
  },
  KIND,
  ({ fields: { spec } }, report) => {
    const problem = templateProblem(spec.content);
    if (problem !== undefined) report('spec.content', problem);
  },
);

const OPENS = /^-?\s*(if|range|with|block|define)\b/;
const CLOSES = /^-?\s*end\b/;

function templateProblem(content: string): { readonly message: string; readonly given: string } | undefined {
  const open: string[] = [];
  const { actions, rest } = actionsOf(content);
  for (const action of actions) {
    if (OPENS.test(action)) open.push(action);
    else if (CLOSES.test(action) && open.pop() === undefined)
      return { message: 'an `end` of the template does not close a block', given: show(`{{${action}}}`) };
  }
  if (rest !== undefined) return { message: 'a template has no `}}`', given: show(rest.split('\n')[0]) };
  const last = open.pop();
  return last === undefined
    ? undefined
    : { message: 'a block of the template has no `end`', given: show(`{{${last}}}`) };
}

/** The contents of each `{{ }}` action, and the rest of the text from the first unclosed `{{`. */
function actionsOf(content: string): { readonly actions: readonly string[]; readonly rest: string | undefined } {
  const actions: string[] = [];
  for (let at = content.indexOf('{{'); at >= 0;) {
    const end = endOfAction(content, at + 2);
    if (end < 0) return { actions, rest: content.slice(at) };
    actions.push(content.slice(at + 2, end));
    at = content.indexOf('{{', end + 2);
  }
  return { actions, rest: undefined };
}

const COMMENT = /-?\s*\/\*/y;

/** The position of an action's `}}`, ignoring braces in its strings and comments. */
function endOfAction(content: string, from: number): number {
  COMMENT.lastIndex = from;
  if (COMMENT.test(content)) {
    const end = content.indexOf('*/', from);
    return end < 0 ? -1 : content.indexOf('}}', end);
  }
  for (let at = from; at < content.length; at++) {
    const char = content[at] ?? '';
    if (char === '}' && content[at + 1] === '}') return at;
    // Actions contain no braces, so this brace starts the next action.
    if (char === '{') return -1;
    if (char === '"' || char === "'" || char === '`') at = endOfText(content, at, char);
  }
  return -1;
}

function endOfText(content: string, from: number, quote: string): number {
  for (let at = from + 1; at < content.length; at++) {
    if (content[at] === quote) return at;
    if (content[at] === '\\' && quote !== '`') at += 1;
  }
  return content.length;
}
