import { ANY_LABEL } from '../schema/patterns';
import type { StringSchema } from '../schema/schema';

/** The label value format, for schemas. */
export const LABEL_VALUE_FORM: Omit<StringSchema, 'type'> = {
  pattern: /^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$/,
  form: 'letters, digits, `-`, `_` and `.`, starting and ending with a letter or digit',
  maxLength: 63,
};

/** The key format of labels, annotations and taints, for schemas. */
export const LABEL_KEY_FORM: Omit<StringSchema, 'type'> = {
  pattern: new RegExp(
    `^((?=[^/]{1,253}/)${ANY_LABEL}(\\.${ANY_LABEL})*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$`,
  ),
  form: 'a name of at most 63 characters, with an optional DNS prefix before a slash',
  maxLength: 317,
};
