import { BashSource } from '../../../core/output/bash-source';
import source from './describe-files.sh';

/** Shell functions that describe a host's files in the format of its record. */
export const DESCRIBE_FILES = new BashSource(source).body('describe_files');
