/** The Deckhouse release that the runbook suites play. The deep tier sets KVORUM_DECKHOUSE to the one that `kvorum init` writes. */
import { etcdJudges } from '../etcd/etcd';
import { apiServerJudges } from '../kubernetes/apiserver';
import { shared } from '../shared';

/** The folders with the CRDs and policies of each release. */
export const UPSTREAM = { '1.76': 'v1.76', '1.77': 'main-2026-08-06' } as const;

export const DECKHOUSE = (process.env.KVORUM_DECKHOUSE ?? '1.76') as keyof typeof UPSTREAM;

/** What such a suite needs. */
export const platformNeeds = {
  judges: [...apiServerJudges, ...etcdJudges, 'systemd-analyze'],
  shared: [UPSTREAM[DECKHOUSE], 'policies', 'control-plane-crds'].map((folder) => `upstream/deckhouse/${folder}`),
};

export const upstream = (...path: string[]): string => shared('upstream', 'deckhouse', ...path);
