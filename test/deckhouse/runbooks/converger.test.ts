import { spawnSync } from 'node:child_process';

import { Operation } from 'kvorum/operations';

import { planOf } from '../../runbooks/plan-of';
import { deckhouseShape } from '../../runbooks/shapes';

const { steps } = planOf(Operation.replaceMaster(), deckhouseShape(3, { machines: 'cloud' }));

/** Asks a step, or runs it, where kubectl answers with a value, and prints what changes something. */
function run(id: string, part: 'question' | 'command', value: string, mark = value): string {
  const step = steps.find((one) => one.id === id)!;
  const body =
    part === 'question'
      ? step.question
      : step.commands.map((command) => ('run' in command ? command.run : '')).join('\n');
  const kube = `kube() { case " $* " in " get "*annotations*) printf '%s' '${mark}' ;; *" get "*) printf '%s' '${value}' ;; " create "* | " patch "*) printf '%s ' "$1" "$3" "\${@: -1}" ;; *) echo "unknown: $*" >&2 ;; esac; }`;
  const { stdout, stderr } = spawnSync('bash', ['-c', `${kube}\nstep() {\n${body}\n}\nstep`], { encoding: 'utf8' });
  expect(stderr).toBe('');
  return stdout.trim();
}

test('the converger is disabled while a runbook changes masters, unless it was already off', () => {
  expect(run('converger-off', 'question', '')).toMatch(/^no: autoConvergerEnabled is not false/);
  expect(run('converger-off', 'question', 'false')).toBe('yes');
  expect(run('converger-off', 'command', 'moduleconfig/terraform-manager')).toMatch(/"autoConvergerEnabled":false/);
});

test('the converger is re-enabled by the runbook that disabled it', () => {
  expect(run('converger-on', 'question', '')).toBe('yes');
  expect(run('converger-on', 'question', 'paused')).toMatch(/^no: a runbook has switched it off/);
  expect(run('converger-on', 'command', '')).toMatch(/"kvorum.io\/converger":null[^]*"autoConvergerEnabled":null/);
});

test('the module is enabled explicitly, unless its ModuleConfig has the field', () => {
  expect(run('converger-off', 'command', '')).toContain('"enabled":true');
  expect(run('converger-off', 'command', 'false')).not.toContain('"enabled"');
});

test.each(['', 'changing'])('a converger that stays off is reported as off, with the mark %j', (mark) => {
  expect(run('converger-on', 'question', 'false', mark)).toMatch(/^yes: it stays off/);
  expect(steps.find(({ id }) => id === 'converger-on')!.title.en).not.toContain('enabled');
});

test.each([
  ['scale-masters', Operation.scaleMasters({ to: ['master-1'] }), 'leave_by_converge master-2'],
  ['rebuild-masters', Operation.rebuildMasters({ image: 'new' }), 'come_back_by_converge master-1'],
])('a finished %s leaves the converger alone, and one with a pending last task does not', (_, operation, last) => {
  const plan = planOf(operation, deckhouseShape(3, { machines: 'cloud' }));
  const { question } = plan.steps.find(({ id }) => id === 'converger-off')!;
  const answer = (open: string): string => {
    const ask = `run_check() { if [ "$*" = '${open}' ]; then echo no; else echo yes; fi; }`;
    return spawnSync(
      'bash',
      ['-c', `kube() { [ "$1" = get ] || echo "unknown: $*"; }\n${ask}\nstep() {\n${question}\n}\nstep`],
      { encoding: 'utf8' },
    ).stdout;
  };
  expect(answer('')).toBe('yes: dhctl has nothing left to do\n');
  expect(answer(last)).toBe('no: autoConvergerEnabled is not false\n');
});
