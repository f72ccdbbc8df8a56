import { until } from '../../judges/run';
import { tell } from '../../support/stderr';
import type { DebianSite } from '../debian-site';

/** An operator who waits for the first finding of status.sh, types the command at its end, and expects a healthy cluster. */
export function onCall(site: DebianSite) {
  const type = (command: string, answer = '') => site.succeed(`cd $out/runbooks && { ${command}; } <<< '${answer}'`);

  async function status(): Promise<{ code: number | null; lines: readonly string[] }> {
    const { code, stdout, stderr } = await site.run('cd $out/runbooks && ./status.sh');
    tell(stdout + stderr);
    expect(stderr).toBe('');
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
    await until(`status.sh says ${pattern}`, isFound, 240_000);
    return match![1] ?? '';
  }

  const healthy = () => until('status.sh exits with 0', async () => (await status()).code === 0, 400_000);

  async function repair(pattern: RegExp, answer?: string): Promise<void> {
    await type(await firstFinding(pattern), answer);
    await healthy();
  }

  return { type, status, firstFinding, healthy, repair };
}
