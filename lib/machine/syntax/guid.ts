const FORM = /^[0-9A-Fa-f]{8}(-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12}$/;

/** Returns Ignition's error message for an invalid partition GUID or type GUID. An empty GUID means the default. */
export function guidProblem(guid: string): string | undefined {
  return guid === '' || FORM.test(guid) ? undefined : 'doesn\'t match the form "01234567-89AB-CDEF-EDCB-A98765432101"';
}
