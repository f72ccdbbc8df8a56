import { singleQuote } from '../../core/output/bash-word';
import { requireOneArgument, UsageError } from '../../tools/system/errors';
import type { TextSink } from '../../tools/system/text-sink';
import type { Command } from '../args/command';
import { ALL, COMMANDS, firstWords, GLOBAL_OPTIONS, secondWords } from '../args/command-table';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';

/** Prints the shell completion script. */
export function printCompletion({ positionals }: Args<'completion'>, out: TextSink): number {
  const shell = requireOneArgument(positionals, 'name', 'shell');
  if (!Object.hasOwn(SCRIPTS, shell)) {
    const known = COMMANDS.completion.completes.join(', ');
    throw new UsageError(`there is no completion script for ${JSON.stringify(shell)}, only for ${known}`);
  }
  out.write(SCRIPTS[shell as keyof typeof SCRIPTS]());
  return EXIT.ok;
}

const SCRIPTS = { bash: renderBash, zsh: renderZsh, fish: renderFish } as const satisfies Record<
  (typeof COMMANDS.completion.completes)[number],
  () => string
>;

/** A position in the command line and its completions. Longer names come first, because the first match wins. */
interface Place {
  readonly name: string;
  readonly command: Command;
}

const OPTIONS = { help: GLOBAL_OPTIONS.help } as const;

function places(): readonly Place[] {
  const all = ALL.map(([name, command]): Place => {
    const completes = name === 'help' ? firstWords() : command.completes;
    return {
      name,
      command: { ...command, ...(completes && { completes }), options: { ...command.options, ...OPTIONS } },
    };
  });
  const groups = firstWords().filter((first) => all.every(({ name }) => name !== first));
  return [
    ...all,
    ...groups.map((name) => place(name, secondWords(name), OPTIONS)),
    place('', firstWords(), GLOBAL_OPTIONS),
  ];
}

function place(name: string, completes: readonly string[], options: Command['options']): Place {
  return { name, command: { positionals: '', summary: '', completes, options } };
}

function fixedCompletions({ completes }: Command): readonly string[] {
  return typeof completes === 'string' || completes === undefined ? [] : completes;
}

function renderBash(): string {
  const cases = places().map(({ name, command }) => {
    const options = Object.entries(command.options);
    const flags = options.flatMap(([option, { short }]) => [`--${option}`, ...(short ? [`-${short}`] : [])]);
    const values = options
      .filter(([, { type }]) => type === 'string')
      .map(([option, { short, choices = [] }]) => {
        const names = [`--${option}`, ...(short ? [`-${short}`] : [])].join(' | ');
        return `        ${names}) words=${singleQuote(choices.join(' '))} ;;\n`;
      });
    const rest = `        *) words=${singleQuote(fixedCompletions(command).join(' '))} flags=${singleQuote(flags.join(' '))} ;;\n`;
    return `    ${singleQuote(name === '' ? ' ' : ` ${name} `)}*)\n      case "$before" in\n${values.join('')}${rest}      esac\n      ;;\n`;
  });
  return `# Completion of kvorum for bash: source <(kvorum completion bash)
_kvorum() {
  local word="\${COMP_WORDS[COMP_CWORD]}" before="\${COMP_WORDS[COMP_CWORD - 1]}" given=' ' words='' flags='' i
  for ((i = 1; i < COMP_CWORD; i++)); do
    [[ \${COMP_WORDS[i]} == -* ]] || given+="\${COMP_WORDS[i]} "
  done
  case "$given" in
${cases.join('')}  esac
  [[ $word == -* ]] && words="$flags"
  # Without a word that fits, bash offers files.
  COMPREPLY=($(compgen -W "$words" -- "$word"))
}
complete -o default -F _kvorum kvorum
`;
}

function renderZsh(): string {
  const bracketed = (text: string): string => text.replace(/[[\]:\\]/g, (sign) => `\\${sign}`);
  const cases = places().map(({ name, command }) => {
    const flags = Object.entries(command.options).flatMap(
      ([option, { short, value, choices, multiple, description }]) => {
        const offered = choices === undefined ? '_files' : `(${choices.join(' ')})`;
        const end = `[${bracketed(description)}]${value === undefined ? '' : `:${value}:${offered}`}`;
        const many = multiple === true ? '*' : '';
        return [`--${option}`, ...(short ? [`-${short}`] : [])].map((flag) => singleQuote(`${many}${flag}${end}`));
      },
    );
    const words = fixedCompletions(command);
    const follows =
      words.length > 0 ? `(${words.join(' ')})` : command.completes === 'folders' ? '_files -/' : '_files';
    const rest = singleQuote(`*:${command.positionals === '' ? 'command' : bracketed(command.positionals)}:${follows}`);
    return `    ${singleQuote(name === '' ? '' : `${name} `)}*)\n      _arguments ${[...flags, rest].join(' \\\n        ')}\n      ;;\n`;
  });
  return `#compdef kvorum
# Completion of kvorum for zsh: source <(kvorum completion zsh), after compinit
_kvorum() {
  local given="\${(j: :)\${(@)words[2,CURRENT-1]:#-*}} "
  case "$given" in
${cases.join('')}  esac
}
if [[ "\${funcstack[1]}" == _kvorum ]]; then _kvorum "$@"; else compdef _kvorum kvorum; fi
`;
}

function renderFish(): string {
  const lines = places().flatMap(({ name, command }) => {
    const words = fixedCompletions(command);
    const start = `complete -c kvorum -n ${singleQuote(`__kvorum_at ${name}`.trim())}`;
    const flags = Object.entries(command.options).map(([option, { short, value, choices, description }]) => {
      const offered = choices === undefined ? ' -r -F' : ` -x -a ${singleQuote(choices.join(' '))}`;
      const letter = short === undefined ? '' : ` -s ${short}`;
      return `${start} -l ${option}${letter}${value === undefined ? '' : offered} -d ${singleQuote(description)}`;
    });
    const follows =
      command.completes === undefined
        ? []
        : words.length > 0
          ? [`${start} -a ${singleQuote(words.join(' '))}`]
          : [`${start} -F`];
    return [...flags, ...follows];
  });
  return `# Completion of kvorum for fish: kvorum completion fish > ~/.config/fish/completions/kvorum.fish
function __kvorum_at
    set -l given (string match --invert -- '-*' (commandline -opc))[2..-1]
    set -l names ${places()
      .map(({ name }) => singleQuote(name))
      .join(' ')}
    for name in $names
        if test -z "$name"; or string match -q -- "$name *" "$given "
            test "$name" = "$argv"
            return
        end
    end
end
complete -c kvorum -f
${lines.join('\n')}
`;
}
