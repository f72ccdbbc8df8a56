import { until } from '../judges/run';
import type { Journey } from './journey';

/** An operator who waits for a finding of `kvorum status`, types the command in it, and expects a healthy cluster. */
export function onCall(journey: Journey) {
  async function status(prefix = ''): Promise<{ code: number | null; lines: readonly string[] }> {
    const { code, stdout, stderr } = await journey.run(`${prefix}npx kvorum status`);
    // It compiles and runs the program, and says so if that takes long.
    expect(stderr).toMatch(/^(Waiting for `.+`, for at most \d+ s\n)*$/);
    return { code, lines: stdout.match(/^! .*/gm) ?? [] };
  }

  /** Waits until the first finding matches, with an exit code that is not 0. It returns the pattern's first group. */
  async function firstFinding(pattern: RegExp): Promise<string> {
    let match: RegExpExecArray | null | undefined;
    const isFound = async () => {
      const { code, lines } = await status();
      match = code === 0 ? null : pattern.exec(lines[0] ?? '');
      return match !== null;
    };
    await until(`the first finding is ${pattern}`, isFound, 240_000);
    return match![1] ?? '';
  }

  async function healthy(): Promise<void> {
    let findings: readonly string[] = [];
    const isHealthy = async () => {
      const { code, lines } = await status();
      findings = lines;
      return code === 0;
    };
    await until('kvorum status exits with 0', isHealthy, 400_000).catch((error: Error) => {
      throw new Error([error.message, ...findings].join('\n'), { cause: error });
    });
  }

  /** A runbook that asks for consent wants the value of its first option typed. */
  async function repair(pattern: RegExp): Promise<void> {
    const command = await firstFinding(pattern);
    const [, args, answer] = /^npx kvorum run (\S+(?: --\S+ (\S+))?.*)$/.exec(command) ?? [];
    if (args === undefined) await journey.reader.type(command);
    else expect(await journey.runbook(args, { answer })).toContain('status no longer finds');
    await healthy();
  }

  return { status, firstFinding, healthy, repair };
}
