import type { IConstruct } from 'constructs';

import { requireConstruct } from '../core/construct-path';
import { checkProps } from '../core/schema/props';
import { object, optional, required, text } from '../core/schema/schema';

/** An intentional difference between the program and the running cluster. */
export interface WantedDrift {
  /** The object: `NodeGroup/worker`, or with its namespace `Deployment/shop/web`. */
  readonly object: string;
  /**
   * The full path of the field, for example `spec.cloudInstances.minPerZone`. It includes everything below it.
   *
   * @default - the whole object
   */
  readonly field?: string;
  /** Why it may differ. `kvorum diff` prints it. */
  readonly reason: string;
}

const WANTED = object<WantedDrift>({
  object: required(text({ pattern: /^\w+(?:\/[^\s/]+){1,2}$/, form: 'KIND/NAME or KIND/NAMESPACE/NAME' })),
  field: optional(text({ minLength: 1 })),
  reason: required(text({ pattern: /\S/, form: 'a reason' })),
});

const METADATA = 'kvorum/drift';

/** Differences from the running cluster that `kvorum diff` lists without counting them. An apply still undoes them. */
export class Drift {
  /** The drift of the cluster that `scope` belongs to; of all clusters if it belongs to none. */
  public static of(scope: IConstruct): Drift {
    requireConstruct(scope);
    return new Drift(scope);
  }

  private constructor(private readonly scope: IConstruct) {}

  /**
   * Accepts a difference.
   *
   * @throws KV12xx without an object or a reason.
   */
  public acknowledge(drift: WantedDrift): void {
    this.scope.node.addMetadata(METADATA, checkProps(this.scope.node.path, WANTED, drift));
  }
}

/** The drift that was acknowledged at a construct. */
export function wantedDriftAt({ node }: IConstruct): readonly WantedDrift[] {
  return node.metadata.filter(({ type }) => type === METADATA).map(({ data }) => data as WantedDrift);
}
