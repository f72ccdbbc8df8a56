import { throwIfProblems } from '../core/errors/diagnostic';
import { KvorumError, raise } from '../core/errors/error';
import { ANY_TARGET, checkSchema } from '../core/schema/check-schema';
import { TEXT } from '../core/schema/props';
import type { SecretValue } from '../core/secrets/secret-value';
import { EXISTING } from './codes';
import { readFiles } from './input-files';
import { withReferences } from './secret-text';
import { SourceText } from './source-text';

/**
 * Reads a file as the content of an `OutputFile`. If it has references such as `<secret:env:NAME>`, the result is a
 * secret in which they are replaced by those environment variables.
 *
 * @param path The file, relative to the working folder.
 * @throws KV9001 if it cannot be read.
 */
export function existingFile(path: string): string | SecretValue {
  throwIfProblems('', checkSchema(TEXT.shape, path, 'path', ANY_TARGET));
  const [file] = readFiles([path]);
  if (file?.name !== path)
    return raise(new KvorumError(EXISTING.unreadable, undefined, { message: `${path} is a folder` }));
  return withReferences(new SourceText(file).text);
}
