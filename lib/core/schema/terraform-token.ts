/** Whether a string is, or holds, a value that cdktf fills in later. */
export function hasTerraformToken(text: string): boolean {
  if (text.includes('{TfToken[')) return true;
  // A number token inside a string. Few strings contain a number of this size.
  return text.includes('e+') && [...text.matchAll(HUGE_NUMBER)].some(([number]) => isTerraformNumber(Number(number)));
}

const HUGE_NUMBER = /-\d(?:\.\d+)?e\+\d{3}/g;

/** cdktf encodes number tokens as doubles with these upper 16 bits: one pattern for numbers, one for lists. */
export function isTerraformNumber(value: number): boolean {
  if (value > -1e200) return false;
  const view = new DataView(new ArrayBuffer(8));
  view.setFloat64(0, value);
  const upper = view.getUint16(0);
  return upper === 0xfdff || upper === 0xfbff;
}

/** Whether a value is a cdktf token, or a string that contains one. */
export function isTerraformToken(value: unknown): boolean {
  if (typeof value === 'number') return Number.isFinite(value) && isTerraformNumber(value);
  return typeof value === 'string' && hasTerraformToken(value);
}
