import { ApiObject } from 'cdk8s';
import type { Construct } from 'constructs';

import { CORE } from '../../core/errors/codes';
import { problem, throwIfProblems } from '../../core/errors/diagnostic';
import { ANY_TARGET, checkSchema } from '../../core/schema/check-schema';
import { SUBDOMAIN_PATTERN } from '../../core/schema/patterns';
import { list, object, optional, text } from '../../core/schema/schema';
import type { ApiserverSettings } from '../settings/control-plane-manager-apiserver';

/** Where the module log-shipper sends the audit log of each master. At least one of the two is required. */
export interface AuditLogReader {
  /**
   * The URL of a Loki that needs no login, for example `http://loki.logs:3100`.
   *
   * @default - none
   */
  readonly loki?: string;
  /**
   * Names of ClusterLogDestinations that exist in the cluster.
   *
   * @default - none
   */
  readonly destinations?: readonly string[];
}

const READER = object<AuditLogReader>({
  loki: optional(
    text({ pattern: /^https?:\/\/[\w.:-]+(?:\/[\w./-]*)?$/, form: 'a URL with http or https, without a user' }),
  ),
  destinations: optional(list(text(SUBDOMAIN_PATTERN), { minItems: 1, unique: true })),
});

const NAME = 'kube-audit';
/** The version that every release serves. */
const apiVersion = 'deckhouse.io/v1alpha1';

const API_SERVERS = {
  namespaceSelector: { labelSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'kube-system' } } },
  labelSelector: { matchLabels: { component: 'kube-apiserver' } },
};

/**
 * Adds the objects with which log-shipper reads the audit log, wherever the API servers write it.
 *
 * @throws KV12xx for an invalid reader.
 */
export function addAuditLogReader(scope: Construct, reader: AuditLogReader, log: ApiserverSettings['auditLog']): void {
  throwIfProblems(scope, checkSchema(READER, reader, 'audit.reader', ANY_TARGET));
  const { loki, destinations = [] } = reader;
  const destinationRefs = [...new Set([...(loki === undefined ? [] : [NAME]), ...destinations])];
  if (destinationRefs.length === 0) {
    throwIfProblems(scope, [
      problem(CORE.requiredField, 'audit.reader', 'the audit log reader has no destination', {
        fix: 'set loki or destinations',
      }),
    ]);
  }
  const add = (kind: string, spec: object): void =>
    void new ApiObject(scope, kind, { apiVersion, kind, metadata: { name: NAME }, spec });
  if (loki !== undefined) add('ClusterLogDestination', { type: 'Loki', loki: { endpoint: loki } });
  const source =
    log?.output === 'Stdout'
      ? { type: 'KubernetesPods', kubernetesPods: API_SERVERS, logFilter: [{ field: 'auditID', operator: 'Exists' }] }
      : { type: 'File', file: { include: [`${log?.path ?? '/var/log/kube-audit'}/audit.log`] } };
  add('ClusterLoggingConfig', { ...source, destinationRefs });
}
