import source from './ssh.sh';

/** The bash functions through which every script and command logs in to hosts. */
export const SSH_FUNCTIONS: string = source.trimEnd();
