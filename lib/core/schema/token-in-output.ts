import type { Diagnostic } from '../errors/diagnostic';
import { problem } from '../errors/diagnostic';
import { defineFinding } from '../errors/finding-type';
import { propertyPath } from '../errors/format';
import { isTerraformToken } from './terraform-token';
import { isPlain } from './type-guards';

/** The app finds such values in the output. A construct that finds them in its props can name the prop. */
export const TOKEN_IN_OUTPUT = defineFinding('app', {
  code: 'KV1510',
  level: 'error',
  title: 'a manifest or another file holds a value that only Terraform knows',
  explanation:
    'The value exists after `terraform apply`; the file is written before, and Terraform does not fill it in.',
  fix:
    'give the value itself (a fixed address, a name), or write it to a Terraform output and read it in a ' +
    'later synth',
  source: 'cdktf, tokens',
});

/** Reports the Terraform tokens in props that are written to a file. */
export function findTokens(value: unknown, at: string): readonly Diagnostic[] {
  if (Array.isArray(value)) return value.flatMap((item, i) => findTokens(item, `${at}[${i}]`));
  if (isPlain(value)) return Object.entries(value).flatMap(([key, item]) => findTokens(item, propertyPath(at, key)));
  const details = { given: 'a Terraform token', allowed: 'a value that is known at synth' };
  return isTerraformToken(value)
    ? [problem(TOKEN_IN_OUTPUT, at, 'the value is known only after terraform apply', details)]
    : [];
}
