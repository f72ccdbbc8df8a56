import { BashFile } from '../../bash-file';
import source from './api-contact.sh';

const BASH = new BashFile(source);

/** Defines `read_failing_requests` on a host, which reads the logs of its components. */
export const READ_FAILING_REQUESTS: string = BASH.definition('read_failing_requests');

/** Defines `find_proxy_failure` on a host, which checks that its kube-proxy can reach the API. */
export const FIND_PROXY_FAILURE: string = BASH.definition('find_proxy_failure');
