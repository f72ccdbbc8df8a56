import { checkout, run } from './built';

/** Creates a git repository with the checkout as it is now, including what is not committed yet. */
export function commitCheckout(gitDir: string): void {
  const identity = ['-c', 'user.name=test', '-c', 'user.email=test@example.com'];
  const git = (...args: readonly string[]): void => {
    const outcome = run('git', [`--git-dir=${gitDir}`, `--work-tree=${checkout}`, ...identity, ...args], checkout);
    expect(outcome).toMatchObject({ status: 0 });
  };
  git('init', '--quiet');
  git('add', '--all');
  git('commit', '--quiet', '--message=all');
}
