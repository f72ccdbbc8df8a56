const PROBLEMS: Readonly<Record<string, string>> = {
  ENOSPC: 'the disk is full',
  EDQUOT: 'the disk quota is exceeded',
  EROFS: 'the disk is read-only',
};

/** What a file system error says about its disk, such as `the disk is full`. Undefined for any other error. */
export function describeDiskProblem(error: unknown): string | undefined {
  return PROBLEMS[(error as NodeJS.ErrnoException).code ?? ''];
}
