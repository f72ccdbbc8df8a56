import { defineFinding } from '../core/errors/finding-type';

/** Codes for resources, expressions and stacks. Their numbers are in the range of `yandex`. */
export const TERRAFORM = {
  readOnly: defineFinding('yandex', {
    code: 'KV7001',
    level: 'error',
    title: 'a property that the cloud sets is set in the program',
    explanation: 'It is known only after the resource exists. Terraform rejects a configuration that sets it.',
    fix: 'leave it out, and read it from the resource if you need it',
    source: "the provider's schema",
  }),
  jsonOnly: defineFinding('yandex', {
    code: 'KV7009',
    level: 'error',
    title: 'a resource cannot be written as HCL',
    explanation: "The classes write Terraform's JSON format. In HCL the resource would be empty.",
    fix: 'synthesize without --hcl',
    source: 'kvorum',
  }),
  expression: defineFinding('yandex', {
    code: 'KV7010',
    level: 'error',
    title: 'a value is not a Terraform expression',
    explanation: 'An expression is written without its braces and quotes: var.domain, not ${var.domain}.',
    fix: 'remove the braces',
    source: 'kvorum',
  }),
  sameAddress: defineFinding('yandex', {
    code: 'KV7101',
    level: 'error',
    title: 'two resources of a stack have the same address in the state',
    explanation:
      'The addresses are derived from the names of hosts and networks, so that nothing is replaced when you ' +
      'rearrange a program. With equal names, cdktf would merge the two into one resource.',
    fix: 'rename one of them, or put it into another stack',
    source: 'cdktf: overrideLogicalId',
  }),
} as const;
