import source from './installer-container.sh';

/** The bash functions with which a script prepares the installer container. */
export const INSTALLER_CONTAINER: string = source.trimEnd();
