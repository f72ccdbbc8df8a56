/** Where Debian and Ubuntu look for additional CA certificates. */
export const CA_DIRECTORY = '/usr/local/share/ca-certificates';
