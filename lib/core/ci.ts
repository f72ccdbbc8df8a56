/** Whether the process runs in CI. GitHub, GitLab and most other systems set `CI`. */
export function isCi(): boolean {
  return !['', 'false'].includes(process.env.CI ?? '');
}
