import type { SchedulerExtender } from 'kvorum';

export function nearStorage(ca: string): SchedulerExtender {
  return { service: { name: 'near-storage', namespace: 'scheduling', path: '/scheduler' }, ca, weight: 5 };
}
