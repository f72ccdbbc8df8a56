import { BashFile } from '../../../runbooks/bash-file';
import type { Machine, Step } from '../../../runbooks/step';
import { stepId } from '../../../runbooks/step';
import { text } from '../../../runbooks/text';
import source from './dns-pods.sh';

const BASH = new BashFile(source);

/** Waits for the DNS Pods after a master has joined again. One that ran there starts only after the Pod network. */
export function waitForDns(machine: Machine): Step {
  return {
    ...BASH.step('dns_ready'),
    id: stepId('dns', machine),
    title: text('The DNS Pods are ready'),
    hosts: [machine.name],
    expect: text('Each DNS Pod on a Ready node is ready.'),
    look: 'kubectl -n kube-system get pods -l k8s-app=kube-dns -o wide',
    seconds: 300,
    back: text('the master works and stays. `kvorum status` shows what is wrong with DNS'),
    effects: [],
  };
}
