import { Lazy } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { Construct } from 'constructs';

import { KvorumError, SecretValue } from '../../core';
import { APP } from '../codes';
import { hasPlaceholder } from './value-resolver';

// Deeper than any block of a provider.
const DEEPEST = 20;

/**
 * Finds values in a Terraform stack that cdktf would write as text or as object internals: secrets and cdk8s Lazy
 * values.
 *
 * It inspects an element's properties rather than its rendering, in which cdktf has already taken such objects apart.
 */
export function findStrayValues(stack: IConstruct): KvorumError[] {
  const errors: KvorumError[] = [];
  for (const construct of stack.node.findAll()) {
    const seen = new Set<object>();
    const visit = (value: unknown, key: readonly string[]): void => {
      const property = key.join('.').replace(/^_/, '');
      if (typeof value === 'string' && hasPlaceholder(value)) {
        const message = 'a secret was converted to a string in a Terraform stack';
        errors.push(new KvorumError(APP.secretInTerraform, construct, { message, property }));
      }
      if (typeof value !== 'object' || value === null || Construct.isConstruct(value) || seen.has(value)) return;
      seen.add(value);
      if (value instanceof Lazy) {
        const message = 'a Terraform stack holds a Lazy of cdk8s';
        errors.push(new KvorumError(APP.lazyInTerraform, construct, { message, property }));
      } else if (SecretValue.isSecretValue(value)) {
        const message = `the secret ${value.source} is in a Terraform stack and would be written to cdk.tf.json`;
        errors.push(new KvorumError(APP.secretInTerraform, construct, { message, property }));
      } else if (key.length < DEEPEST) {
        for (const [name, inner] of Object.entries(value)) visit(inner, [...key, name]);
      }
    };
    for (const [name, value] of Object.entries(construct)) if (name !== 'node') visit(value, [name]);
  }
  return errors;
}
