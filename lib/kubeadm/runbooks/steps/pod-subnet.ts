import { BashSource } from '../../../core/output/bash-source';
import source from './pod-subnet.sh';

/** Lines for a host on which flanneld does not run. They remove what flannel has set up for the host's Pod subnet. */
export const FORGET_POD_SUBNET = new BashSource(source).body('forget_pod_subnet');
