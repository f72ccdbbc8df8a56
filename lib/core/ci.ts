/** Whether the process runs in CI. GitHub, GitLab and most other systems set `CI`. */
export function isCi(env: NodeJS.ProcessEnv = process.env): boolean {
  return env.CI !== undefined && env.CI !== '' && env.CI !== 'false';
}
