/** Whether a process runs on this host, whoever it belongs to. */
export function isRunning(pid: number): boolean {
  // 0 and negative numbers mean groups.
  if (!Number.isInteger(pid) || pid <= 0) return false;
  try {
    process.kill(pid, 0);
    return true;
  } catch (e) {
    return (e as NodeJS.ErrnoException).code !== 'ESRCH';
  }
}
