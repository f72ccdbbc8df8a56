import type { MachineConfig } from 'kvorum/machine';

import { textOf, unitOf } from './machines';

/** When a machine's config lets it reboot for updates: `never`, `always`, or the start of a window, such as `Mon 01:00`. */
export function rebootsOf(machine: MachineConfig): string {
  const config = machine.toButane();
  const locksmith = unitOf(config, 'locksmithd.service');
  const zincati = textOf(config, '/etc/zincati/config.d/90-reboots.toml') ?? '';
  if (locksmith?.mask === true || zincati === '[updates]\nenabled = false\n') return 'never';
  const window =
    /WINDOW_START=(\w+) ([\d:]+)/.exec(JSON.stringify(locksmith ?? '')) ??
    /"periodic"[^]*days = \["(\w+)"\][^]*"([\d:]+)"/.exec(zincati);
  return window?.slice(1).join(' ') ?? 'always';
}
