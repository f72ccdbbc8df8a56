/** The version of this library. It is that of package.json, which programs in one file do not have beside them. */
export const LIBRARY_VERSION = '0.3.0';
