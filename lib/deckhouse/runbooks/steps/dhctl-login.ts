import { BashFile } from '../../../runbooks/bash-file';
import source from './dhctl-login.sh';

/** Code that derives dhctl's SSH flags from KVORUM_SSH and the SSH configuration: dhctl in its container sees neither. */
export const DHCTL_LOGIN = new BashFile(source).lines('ssh_login');
