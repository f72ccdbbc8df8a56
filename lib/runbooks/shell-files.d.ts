/** Bash files are read at build time. Importing one gives its text. */
declare module '*.sh' {
  const text: string;
  export default text;
}
