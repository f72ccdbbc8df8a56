import source from './apply-lock.sh';

/** Defines `lock_like_apply`, for a script that has `fail`, `take_lock` and the SSH functions. */
export const APPLY_LOCK = source.trimEnd();
