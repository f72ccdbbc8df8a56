import { BashFile } from '../../../runbooks/bash-file';
import source from './config.sh';

const BASH = new BashFile(source);

/** Code for a master that sets `config` and `keys`, and defines the functions that read and write that file. */
export const CONFIG = [
  BASH.lines('keys_of_host'),
  ...['secret_of', 'has_additions', 'write_keys'].map((name) => BASH.definition(name)),
].join('\n');

/** Code for a master that defines `api_server_flag`. */
export const API_SERVER_FLAG = BASH.definition('api_server_flag');

/** Code for a master that defines `list_secrets`. */
export const LIST_SECRETS = `${API_SERVER_FLAG}\n${BASH.definition('list_secrets')}`;

/** The command with which an operator lists a master's keys. */
export const SHOW_KEYS = 'grep name: /etc/kubernetes/encryption/config.yaml';
