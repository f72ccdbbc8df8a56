import { defineFail, prelude } from '../../core/output/prelude';
import { APPLY_LOCK } from '../../runbooks/script/apply-lock';
import { SSH_FUNCTIONS } from '../../runbooks/script/ssh';
import source from './ssh.sh';

/** The functions that run commands on a cluster's hosts, and the parts of the prelude that they call. */
export const HOST_ACCESS = [
  defineFail(),
  prelude('ask_yes_no', 'with_progress', 'ignore_login_proxy', 'with_login_proxy'),
  SSH_FUNCTIONS,
  APPLY_LOCK,
  source,
].join('\n\n');
