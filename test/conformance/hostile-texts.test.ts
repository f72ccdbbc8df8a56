import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp, KvorumError } from 'kvorum';

import type { Place } from '../hostile/places';
import { placesOf, renamedAt, replacedAt, valueAt } from '../hostile/places';
import type { Program } from '../hostile/program';
import { PROGRAMS } from '../hostile/programs';
import { TEXTS } from '../hostile/texts';
import { readManifests } from '../judges/kubernetes/manifest-reader';
import { ButaneJudge } from '../judges/machine/butane';
import { run } from '../judges/run';
import { describeConformance, judge } from '../judges/shared';
import { textOfDataUrl } from '../support/data-url';
import { newFolder, removeFolder } from '../support/folders';
import { AT_LENGTH, randomNumbers, SEED } from '../support/seed';
import { silentStderr, tell } from '../support/stderr';

// Each hostile text in each text of each public class, and in each key that users name. What is accepted is read back by the
// programs that will read it.

interface Change {
  readonly program: Program;
  readonly place: Place;
  readonly text: string;
  readonly isKey: boolean;
}

// Of some 20,000.
const SAMPLE = 2500;
// A program with every text takes minutes, and so does what reads them all.
const LONG = 1_800_000;
/** Those of the texts that Terraform evaluates, unless their first character is doubled. */
const EXPRESSION = /(?<!\$)\$\{HOME\}|(?<!%)%\{ if x \}/;
/** The units that one run of systemd-analyze reads. */
const AT_ONCE = 200;

function changes(): readonly Change[] {
  const all = PROGRAMS.flatMap((program) => {
    const props: unknown = program.props();
    return placesOf(props).flatMap((place): Change[] => {
      const key = place.at(-1);
      const isText = typeof valueAt(props, place) === 'string';
      // Keys that users choose have a mark that no field has.
      const isNamed = typeof key === 'string' && /[./]|^[a-z]x$|^VARX$|^ENVX$|^keyx$|^lab$/.test(key);
      return TEXTS.flatMap((text) => [
        ...(isText ? [{ program, place, text, isKey: false }] : []),
        ...(isNamed ? [{ program, place, text, isKey: true }] : []),
      ]);
    });
  });
  if (AT_LENGTH) return all;
  const random = randomNumbers();
  return Array.from({ length: SAMPLE }, () => all[random(all.length)]!);
}

/** What programs of the machine read, by kind; each text with the change that led to it. */
class Written {
  public readonly manifests = new Map<string, string>();
  public readonly butane = new Map<string, string>();
  public readonly units = new Map<string, string>();
  public readonly sudoers = new Map<string, string>();
  public readonly shell = new Map<string, string>();

  public add(path: string, text: string, from: string): void {
    if (/\.ya?ml$/.test(path)) this.manifests.set(text, from);
    else if (path.endsWith('.bu')) this.butane.set(text, from);
    else if (path.endsWith('.sh')) this.shell.set(text, from);
    else if (path.endsWith('.ign')) this.addMachine(JSON.parse(text) as Machine, from);
  }

  private addMachine({ storage, systemd }: Machine, from: string): void {
    for (const { name, contents } of systemd?.units ?? []) {
      // systemd-analyze holds a mount against its name, and a template has none.
      if (contents !== undefined && /\.(service|timer|socket|path)$/.test(name)) {
        this.units.set(`${contents}\0${name.replace(/^.*\./, '')}`, from);
      }
    }
    for (const { path, contents } of storage?.files ?? []) {
      if (contents?.source === undefined) continue;
      const text = textOfDataUrl(contents.source);
      if (path.startsWith('/etc/sudoers.d/')) this.sudoers.set(text, from);
      if (path.startsWith('/etc/profile.d/') || path.endsWith('.sh')) this.shell.set(text, from);
    }
  }
}

interface Machine {
  readonly storage?: {
    readonly files?: readonly { path: string; contents?: { source?: string } }[];
  };
  readonly systemd?: { readonly units?: readonly { readonly name: string; readonly contents?: string }[] };
}

describeConformance(
  `hostile texts (${AT_LENGTH ? 'all' : `${SAMPLE}, seed ${SEED}`})`,
  { judges: ['manifest-reader', 'systemd-analyze', 'visudo'] },
  () => {
    const written = new Written();
    const all = changes();
    const outcomes = { accepted: 0, refused: 0 };
    let folder: string;
    silentStderr();

    beforeAll(() => (folder = newFolder()));
    afterAll(() => removeFolder(folder));

    it.each(PROGRAMS)(
      'in $name are rejected with a readable error, or accepted',
      (program) => {
        const crashes: string[] = [];
        const limit = Error.stackTraceLimit;
        Error.stackTraceLimit = 0;
        for (const { place, text, isKey } of all.filter((change) => change.program === program)) {
          const from = `${program.name} ${place.join('.')} ${isKey ? 'named' : '='} ${JSON.stringify(text).slice(0, 60)}`;
          const props: unknown = program.props();
          const app = ClusterApp.forTesting();
          try {
            program.make(program.around(app), isKey ? renamedAt(props, place, text) : replacedAt(props, place, text));
            for (const file of app.render()) {
              written.add(file.path, file.text, from);
              // Files beside a stack are not evaluated.
              if (file.path.endsWith('.tf.json') && EXPRESSION.test(file.text))
                crashes.push(`${from}: Terraform evaluates it`);
            }
            outcomes.accepted += 1;
          } catch (e) {
            outcomes.refused += 1;
            if (!KvorumError.isKvorumError(e)) crashes.push(`${from}: ${String(e)}`);
            // eslint-disable-next-line no-control-regex
            else if (/[\0-\u0008\u000b-\u001f\u007f-\u009f\u200b\u202e]/.test(e.message)) crashes.push(`${from}: raw`);
          }
        }
        Error.stackTraceLimit = limit;
        expect(crashes).toEqual([]);
      },
      LONG,
    );

    it('are not all rejected', () => {
      if (AT_LENGTH) tell(`${outcomes.accepted} accepted, ${outcomes.refused} refused`);
      expect(outcomes.accepted).toBeGreaterThan(outcomes.refused / 20);
    });

    it(
      'in manifests are parsed by the Kubernetes YAML reader',
      () => {
        const texts = [...written.manifests.keys()];
        const refused = readManifests(texts).flatMap(({ error }, i) =>
          error === '' ? [] : [`${written.manifests.get(texts[i]!)}: ${error}`],
        );
        expect(texts.length).toBeGreaterThan(100);
        expect(refused).toEqual([]);
      },
      LONG,
    );

    describeConformance('with Butane', { judges: ['butane-judge'] }, () => {
      it(
        'in machine configs are read by Butane',
        async () => {
          const butane = new ButaneJudge();
          const texts = [...written.butane.keys()];
          const answers = await butane.translate(texts.map((input) => ({ input })));
          await butane.stop();
          expect(texts.length).toBeGreaterThan(50);
          expect(
            answers.flatMap(({ error }, i) => (error === '' ? [] : [`${written.butane.get(texts[i]!)}: ${error}`])),
          ).toEqual([]);
        },
        LONG,
      );
    });

    it(
      'in units are read unchanged by systemd',
      async () => {
        const units = [...written.units];
        const files = units.map(([text], i) => {
          const [contents = '', type] = text.split('\0');
          const path = join(folder, `u${i}.${type}`);
          writeFileSync(path, contents);
          return path;
        });
        writeFileSync(join(folder, 'x.service'), '[Service]\nExecStart=/usr/bin/true\n');
        let said = '';
        for (let i = 0; i < files.length; i += AT_ONCE) {
          const args = ['verify', '--man=no', ...files.slice(i, i + AT_ONCE)];
          said += (await run(judge('systemd-analyze'), args, { limit: LONG })).stderr;
        }
        const complaints = said
          .split('\n')
          .filter((line) => /ignoring|failed to parse|invalid|not absolute|unknown/i.test(line));
        const named = complaints.map((line) => `${units[Number(/\/u(\d+)\./.exec(line)?.[1])]?.[1]}: ${line}`);
        expect(files.length).toBeGreaterThan(5);
        // `more` takes directives that the library does not know.
        expect(named.filter((line) => !line.includes('.more.'))).toEqual([]);
      },
      LONG,
    );

    it(
      'in sudoers and scripts are read by visudo and bash',
      async () => {
        const refused: string[] = [];
        const check = async (
          texts: ReadonlyMap<string, string>,
          name: string,
          command: readonly string[],
        ): Promise<void> => {
          mkdirSync(join(folder, name));
          for (const [i, [text, from]] of [...texts].entries()) {
            const path = join(folder, name, String(i));
            writeFileSync(path, text, { mode: 0o440 });
            const { code, stderr } = await run(command[0]!, [...command.slice(1), path]);
            if (code !== 0) refused.push(`${from}: ${stderr}`);
          }
        };
        await check(written.sudoers, 'sudoers', [judge('visudo'), '-c', '-s', '-f']);
        await check(written.shell, 'shell', ['bash', '-n']);
        expect(written.sudoers.size).toBeGreaterThan(1);
        expect(refused).toEqual([]);
      },
      LONG,
    );
  },
);
