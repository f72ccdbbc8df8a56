/** The version of this library. It repeats package.json, which single-file programs cannot read. */
export const LIBRARY_VERSION = '0.6.0';
