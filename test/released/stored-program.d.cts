import type { ClusterApp } from 'kvorum';

export function program(kvorum: object, masters: number): (app: ClusterApp) => void;
export function runOnHost(kvorum: object, cwd: string, action: 'deliver' | 'retire'): string;
export const IDENTITY: string;
export const APPLIED: object;
