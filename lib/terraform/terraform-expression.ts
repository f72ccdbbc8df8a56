import { Token } from 'cdktf';
import type { IResolvable, IResolveContext } from 'cdktf';

import { KvorumError, raise } from '../core/errors/error';
import { show } from '../core/errors/format';
import { TERRAFORM } from './codes';

/**
 * A Terraform expression in place of a string.
 *
 * Strings are taken literally: `${` and `%{` in them are escaped. To let Terraform evaluate something, use a property
 * of a resource (`network.id`) or of another cdktf construct, or create an expression with this class.
 */
export class TerraformExpression {
  /**
   * A string that Terraform evaluates. It can be part of a longer string.
   *
   * @param expression Without braces, for example `var.image_id` or `file("${path.module}/keys")`.
   * @throws KV7010 if it is empty or enclosed in braces.
   */
  public static of(expression: string): string {
    if (typeof expression !== 'string' || expression.trim() === '' || /^\s*[$%]\{/.test(expression)) {
      raise(
        new KvorumError(TERRAFORM.expression, undefined, {
          message: 'the value is not an expression',
          given: show(expression),
          allowed: 'an expression without braces, for example var.image_id',
        }),
      );
    }
    return Token.asString(new Expression(expression));
  }

  private constructor() {
    // The class only has static functions.
  }
}

class Expression implements IResolvable {
  public readonly creationStack: string[] = [];

  public constructor(private readonly expression: string) {}

  public resolve({ suppressBraces }: IResolveContext): string {
    return suppressBraces === true ? this.expression : `\${${this.expression}}`;
  }

  public toString(): string {
    return Token.asString(this);
  }
}
