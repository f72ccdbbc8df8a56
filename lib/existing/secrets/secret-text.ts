import { SecretValue } from '../../core/secrets/secret-value';

export { secretsInText } from '../../core/secrets/secrets-in-text';

/** Matches a reference to an environment variable. The group is its name. */
export const REFERENCE = /<secret:env:([A-Za-z_]\w{0,200})>/;

/** Replaces the references in a string with the values of their variables, or rejects the values. */
export type FillIn = (text: string, values: ReadonlyMap<string, string>) => string | { readonly expected: string };

/** The reference that stands for an environment variable in a file. */
export function referenceTo(variable: string): string {
  return SecretValue.fromEnv(variable).placeholder;
}

/** The environment variables that a string refers to. */
export function variablesIn(text: string): readonly string[] {
  return text.includes('<secret:') ? text.split(REFERENCE).filter((_, i) => i % 2 === 1) : [];
}

/** Replaces the references in a string with the values of their variables, as they are. */
export function fillIn(text: string, values: ReadonlyMap<string, string>): string {
  return text
    .split(REFERENCE)
    .map((part, i) => (i % 2 === 0 ? part : values.get(part)))
    .join('');
}

/** Converts a string with references to a secret with their values filled in. Other strings are unchanged. */
export function withReferences(text: string, fill: FillIn = fillIn): string | SecretValue {
  const names = variablesIn(text);
  const secrets = names.map((name) => SecretValue.fromEnv(name));
  if (secrets.length === 0) return text;
  if (secrets[0]!.placeholder === text) return secrets[0]!;
  return SecretValue.combine(secrets, (values) =>
    // Previews and the lock have the text as it is in the file.
    values.every((value, i) => value === secrets[i]!.placeholder)
      ? text
      : fill(text, new Map(names.map((name, i) => [name, values[i]!]))),
  );
}

/** A name for an environment variable, made of words such as a kind, a name and a field. */
export function variableName(...words: readonly string[]): string {
  const parts = words
    .join(' ')
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .replace(/([A-Z])([A-Z][a-z])/g, '$1 $2')
    .toUpperCase()
    .split(/[^A-Z\d]/);
  return parts
    .filter((part) => part !== '')
    .join('_')
    .replace(/^(?![A-Z])/, 'SECRET_')
    .slice(0, 120);
}
