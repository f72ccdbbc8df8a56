import { VrrpInstance } from 'kvorum/balancer';

declare const base: Omit<Parameters<typeof VrrpInstance.nopreempt>[0], 'track' | 'weights'>;

VrrpInstance.nopreempt({ ...base, track: ['health'] });
VrrpInstance.preempt({ ...base, weights: [{ script: 'health', weight: -20 }], preemptDelay: 5 });
// @ts-expect-error without preemption, a weight cannot move the address
VrrpInstance.nopreempt({ ...base, track: ['health'], weights: [] });
