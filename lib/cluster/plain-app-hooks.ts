import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';

import { keyOfObject } from '../changes/lock/object-keys';
import type { Finding } from '../core/errors/finding';
import { Findings } from '../core/errors/findings';
import { isUnusedHook } from '../core/output/helm-hooks';
import { listItemsOf } from '../core/output/list-items';
import { CLUSTER } from './codes';

/** A plain cdk8s.App writes every object, so the hooks that ClusterApp would leave out are errors there. */
export function watchPlainAppHooks(cluster: IConstruct): void {
  if ('kvorumOutdir' in cluster.node.root) return;
  Findings.of(cluster).addCheck(() =>
    cluster.node
      .findAll()
      .filter((construct) => ApiObject.isApiObject(construct))
      .flatMap((scope) => {
        // Rendering would run the program's lazy values once more.
        const { props } = scope as unknown as { readonly props: unknown };
        return (listItemsOf(props) ?? [props]).filter(isUnusedHook).map((hook): Finding => {
          const message = `${keyOfObject(hook)} is a delete, rollback or test hook, and would run when it is applied`;
          return { type: CLUSTER.hookInPlainApp, scope, details: { message } };
        });
      }),
  );
}
