import type { TextPattern } from '../core/schema/patterns';

/** The default certificate folder of a control plane. */
export const CERTIFICATES = '/etc/kubernetes/pki';

/** The certificate folders that runbooks support: their backups hold only /etc/kubernetes. */
export const CERTIFICATES_FORM: TextPattern = {
  pattern: /^\/etc\/kubernetes(?:\/\w[\w.-]*)+$/,
  form: 'a folder below /etc/kubernetes, for example /etc/kubernetes/ssl',
};
