import type { Schema } from '../../core/schema/schema';
import { text } from '../../core/schema/schema';
import { IPV4_FORM } from '../../core/values/ip';

/** A reserved public address, or a token that Terraform resolves to one. */
export const RESERVED_ADDRESS: Schema<string> = text({
  ...IPV4_FORM,
  pattern: new RegExp(String.raw`${IPV4_FORM.pattern!.source}|^\$\{TfToken\[[^\]]+\]\}$`),
});
