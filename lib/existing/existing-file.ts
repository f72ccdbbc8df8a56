import { throwIfProblems } from '../core/errors/diagnostic';
import { KvorumError, raise } from '../core/errors/error';
import { ANY_TARGET, checkSchema } from '../core/schema/check-schema';
import { TEXT } from '../core/schema/props';
import type { SecretValue } from '../core/secrets/secret-value';
import { EXISTING } from './codes';
import { readFiles } from './input-files';
import { formatOf } from './inventory';
import { fillInHaproxy, fillInKeepalived, fillInYaml } from './secrets/file-syntax';
import type { FillIn } from './secrets/secret-text';
import { withReferences } from './secrets/secret-text';
import { SourceText } from './source-text';

/**
 * Reads a file as the content of an `OutputFile`. If it has references such as `<secret:env:NAME>`, the result is a
 * secret in which they are replaced by those environment variables. In YAML and JSON the values stay strings, whatever
 * they contain. In a haproxy or keepalived configuration, a value that is not already one word is quoted.
 *
 * @param path The file, relative to the working folder.
 * @throws KV9001 if it cannot be read.
 */
export function existingFile(path: string): string | SecretValue {
  throwIfProblems('', checkSchema(TEXT.shape, path, 'path', ANY_TARGET));
  const [file] = readFiles([path]);
  if (file?.name !== path)
    return raise(new KvorumError(EXISTING.unreadable, undefined, { message: `${path} is a folder` }));
  const source = new SourceText(file);
  return withReferences(source.text, syntaxOf(source));
}

function syntaxOf(file: SourceText): FillIn | undefined {
  if (/\.(?:ya?ml|json)$/i.test(file.name)) return fillInYaml;
  const format = formatOf(file);
  return format === 'haproxy' ? fillInHaproxy : format === 'keepalived' ? fillInKeepalived : undefined;
}
