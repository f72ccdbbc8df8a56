import type { IConstruct } from 'constructs';

import { Findings } from '../core/errors/findings';
import { ANY_TARGET, checkSchema } from '../core/schema/check-schema';
import { PLAIN_LABELS } from './bindings/terms';
import { CLOUD } from './codes';

/** Labels of cloud resources. Undefined if there are none, so that the resource has no such argument. */
export type Labels = Readonly<Record<string, string>> | undefined;

/** The labels of a cluster's shared resources. */
export interface CloudLabels {
  /** For security groups, their rules, and the placement group. */
  readonly all: Labels;
  /** For the network and the load balancers, whose labels allow fewer characters. */
  readonly plain: Labels;
}

/** Divides a cluster's labels by the resources that accept them, and reports those that some resources cannot get. */
export function planLabels(cluster: IConstruct, given: Labels, needsPlain: boolean): CloudLabels {
  const entries = Object.entries(given ?? {});
  const plain = entries.filter(
    ([key, value]) => checkSchema(PLAIN_LABELS, { [key]: value }, '', ANY_TARGET).length === 0,
  );
  if (needsPlain && plain.length < entries.length) {
    const others = entries.filter((entry) => !plain.includes(entry));
    Findings.of(cluster).report(CLOUD.partialLabels, {
      message: 'the network and the load balancers do not get all labels',
      property: 'infrastructure.labels',
      given: others.map(([key, value]) => `${key}=${value}`).join(', '),
      allowed: 'lower-case letters, digits, - and _',
    });
  }
  return { all: toLabels(entries), plain: toLabels(plain) };
}

function toLabels(entries: readonly (readonly [string, string])[]): Labels {
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}
