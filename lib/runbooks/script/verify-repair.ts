import { BashFile } from '../bash-file';
import source from './verify-repair.sh';

/** Defines `verify_repair`, with which each script ends that `status.sh` can advise. It reads the variable `fixes`. */
export const VERIFY_REPAIR = new BashFile(source).definition('verify_repair');
