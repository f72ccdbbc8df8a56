/**
 * The format of `answers/*.txt`. A file has the usual answers of a master, then how each cluster's hosts differ from
 * those, then how each test differs from its cluster:
 *
 *     cluster NAME
 *     test DIGEST NAME
 *     @ ADDRESS FUNCTION    one SSH connection
 *     + WORD VALUE          these lines replace all inherited lines of the word
 *     - WORD, WORD          these words are missing; `*` means all
 *     = DIGEST              the same answers as in that earlier test
 */

/** The lines of one connection, by their word. */
export type Answers = ReadonlyMap<string, string>;

/** What the hosts answered during one run of status.sh. */
export interface Recording {
  /** The number of masters, and a digest of the questions and the stubs. */
  readonly cluster: string;
  /** A digest of the hosts' files, and of the variables that were sent to them. */
  readonly inputs: string;
  readonly connections: ReadonlyMap<string, Answers>;
}

const NONE: Answers = new Map();

/** Groups lines by their word. Long lists are split further, so that one change is one line. */
export function groupByWord(lines: readonly string[]): Answers {
  const answers = new Map<string, string>();
  for (const line of lines) {
    const [word] = /^(?:connects \S+ |early |early-hash |shared )?\S*/.exec(line)!;
    answers.set(word, answers.has(word) ? `${answers.get(word)!}\n${line}` : line);
  }
  return answers;
}

/** The answers that more than half of the connections have. */
function usualAnswers(all: readonly Answers[]): Answers {
  const counts = new Map<string, number>();
  const entries = all.flatMap((answers) => [...answers]);
  for (const [, lines] of entries) counts.set(lines, (counts.get(lines) ?? 0) + 1);
  return new Map(entries.filter(([, lines]) => counts.get(lines)! * 2 > all.length));
}

function formatChanges(base: Answers, answers: Answers): readonly string[] {
  const missing = [...base.keys()].filter((word) => !answers.has(word)).sort();
  if (missing.length > answers.size) return ['- *', ...formatChanges(NONE, answers)];
  const changed = [...answers.keys()].filter((word) => answers.get(word) !== base.get(word)).sort();
  return [
    ...(missing.length > 0 ? [`- ${missing.join(', ')}`] : []),
    ...changed.flatMap((word) => answers.get(word)!.split('\n')).map((line) => `+ ${line}`),
  ];
}

function applyChanges(base: Answers, changes: readonly string[]): Answers {
  const marked = (mark: string): readonly string[] =>
    changes.filter((line) => line.startsWith(mark)).map((line) => line.slice(2));
  const missing = marked('-').flatMap((line) => line.split(', '));
  const kept = missing.includes('*') ? [] : [...base].filter(([word]) => !missing.includes(word));
  return new Map([...kept, ...groupByWord(marked('+'))]);
}

/** The answers of each master in some recordings. */
function answersByMaster(recordings: readonly Recording[]): ReadonlyMap<string, readonly Answers[]> {
  const masters = new Map<string, readonly Answers[]>();
  for (const [name, answers] of recordings.flatMap(({ connections }) => [...connections])) {
    if (name.endsWith(' ask_master') && answers.has('end')) masters.set(name, [...(masters.get(name) ?? []), answers]);
  }
  return masters;
}

function formatCluster(usual: Answers, tests: readonly (readonly [string, Recording])[]): readonly string[] {
  const masters = answersByMaster(tests.map(([, recording]) => recording));
  const bases = new Map([...masters].map(([name, all]) => [name, usualAnswers(all)]));
  const lines = [...bases].flatMap(([name, base]) => [`@ ${name}`, ...formatChanges(usual, base)]);
  const firstUse = new Map<string, string>();
  for (const [test, { inputs, connections }] of tests) {
    lines.push('', `test ${inputs} ${test}`);
    for (const [name, answers] of connections) {
      const changes = formatChanges(bases.get(name) ?? NONE, answers);
      if (changes.length === 0 && bases.has(name)) continue;
      const block = [`@ ${name}`, ...changes].join('\n');
      lines.push(firstUse.has(block) && changes.length > 1 ? `@ ${name}\n= ${firstUse.get(block)!}` : block);
      // A reference finds the first test with the digest.
      const isFirst = tests.find(([, other]) => other.inputs === inputs)![0] === test;
      if (isFirst && !firstUse.has(block)) firstUse.set(block, inputs);
    }
  }
  return lines;
}

/** Renders recordings, which are given by the name of their test. */
export function formatRecordings(recordings: ReadonlyMap<string, Recording>): string {
  const all = [...recordings.values()];
  const usual = usualAnswers([...answersByMaster(all).values()].flat());
  const clusters = [...new Set(all.map(({ cluster }) => cluster))].flatMap((name) => {
    const tests = [...recordings].filter(([, { cluster }]) => cluster === name);
    return ['', `cluster ${name}`, ...formatCluster(usual, tests)];
  });
  return ['# Generated: see stored-hosts.ts. Do not edit.', ...formatChanges(NONE, usual), ...clusters, ''].join('\n');
}

/** The inverse of `formatRecordings`. */
export function parseRecordings(text: string): ReadonlyMap<string, Recording> {
  const [head = '', ...sections] = text.trimEnd().split('\n\n');
  const usual = applyChanges(NONE, head.split('\n'));
  const recordings = new Map<string, Recording>();
  let cluster = '';
  let bases = new Map<string, Answers>();
  const readConnection = ([name = '', ...changes]: readonly string[]): [string, Answers] => {
    const earlier = [...recordings.values()].find((one) => one.cluster === cluster && changes[0] === `= ${one.inputs}`);
    return [name, earlier?.connections.get(name) ?? applyChanges(bases.get(name) ?? NONE, changes)];
  };
  for (const section of sections) {
    const [title = '', ...rest] = section.split('\n@ ');
    const blocks = rest.map((block) => block.split('\n'));
    if (title.startsWith('cluster ')) {
      cluster = title.slice('cluster '.length);
      bases = new Map(blocks.map(([name = '', ...changes]) => [name, applyChanges(usual, changes)]));
    } else {
      const [, inputs = '', test = ''] = /^test (\w+) (.*)/.exec(title)!;
      recordings.set(test, { cluster, inputs, connections: new Map([...bases, ...blocks.map(readConnection)]) });
    }
  }
  return recordings;
}
