import type { TypedModule } from '../../../lib/deckhouse';
import { DeckhouseRelease } from '../../../lib/deckhouse';
import { validateRawSettings } from '../../../lib/deckhouse/settings/raw';
import { toRelease } from '../../../lib/deckhouse/settings/to-release';

const faultsOf = (release: string, module: TypedModule, settings: unknown): string[] =>
  toRelease(module, settings, DeckhouseRelease.of(release)).problems.map((f) => `${f.type.code} ${f.details.property}`);

describe('settings of the modules that are part of an install', () => {
  it.each<[string, TypedModule, object, number]>([
    ['1.66', 'deckhouse', { releaseChannel: 'Stable', bundle: 'Minimal', logLevel: 'Debug' }, 1],
    ['1.66', 'cni-cilium', { tunnelMode: 'VXLAN', resourcesManagement: { mode: 'VPA', vpa: { cpu: { max: 2 } } } }, 1],
    ['1.76', 'cni-cilium', { resourcesManagement: { static: { requests: { memory: '900k' } } } }, 1],
    ['1.66', 'cni-flannel', { podNetworkMode: 'VXLAN' }, 1],
    ['1.66', 'cni-simple-bridge', {}, 1],
    ['1.66', 'user-authn', { publishAPI: { enabled: true, https: { mode: 'Global' } } }, 2],
    ['1.66', 'cert-manager', { email: 'ops@example.com' }, 1],
    ['1.78', 'user-authn', { passwordPolicy: { complexityLevel: 'Custom', custom: { minLength: 12 } } }, 2],
    ['1.78', 'cni-cilium', { nodePortAddresses: ['10.0.0.0/24'], encryption: { mode: 'WireGuard' } }, 1],
  ])('for %s, %s accepts %j', (release, module, settings, version) => {
    expect(toRelease(module, settings, DeckhouseRelease.of(release))).toEqual({ version, settings, problems: [] });
    expect(validateRawSettings(module, version, settings, DeckhouseRelease.of(release))).toEqual([]);
  });

  it.each<[string, TypedModule, object, string]>([
    ['1.66', 'deckhouse', { registry: { mode: 'Direct' } }, 'KV1207 settings.registry'],
    ['1.72', 'deckhouse', { releaseChannel: 'LTS' }, 'KV1207 settings.releaseChannel'],
    ['1.74', 'deckhouse', { registry: { mode: 'Proxy' } }, 'KV1207 settings.registry.mode'],
    ['1.76', 'deckhouse', { update: { windows: [{ from: '8:00' }] } }, 'KV1202 settings.update.windows[0].to'],
    [
      '1.76',
      'deckhouse',
      { registry: { mode: 'Direct', direct: { license: 'key', username: 'me' } } },
      'KV1212 settings.registry.direct',
    ],
    ['1.76', 'deckhouse', { registry: { direct: {}, unmanaged: {} } }, 'KV1212 settings.registry'],
    ['1.66', 'cni-cilium', { masqueradeMode: 'BPF' }, 'KV1207 settings.masqueradeMode'],
    [
      '1.74',
      'cni-cilium',
      { resourcesManagement: { vpa: { mode: 'InPlaceOrRecreate' } } },
      'KV1207 settings.resourcesManagement.vpa.mode',
    ],
    [
      '1.76',
      'cni-cilium',
      { resourcesManagement: { static: { requests: { memory: '900K' } } } },
      'KV1206 settings.resourcesManagement.static.requests.memory',
    ],
    ['1.76', 'cni-flannel', { podNetworkMode: 'vxlan' }, 'KV1204 settings.podNetworkMode'],
    ['1.76', 'cni-simple-bridge', { tunnelMode: 'VXLAN' }, 'KV1201 settings.tunnelMode'],
    ['1.71', 'user-authn', { passwordPolicy: {} }, 'KV1207 settings.passwordPolicy'],
    [
      '1.76',
      'user-authn',
      { kubeconfigGenerator: [{ id: 'A', masterURI: 'x' }] },
      'KV1206 settings.kubeconfigGenerator[0].id',
    ],
    ['1.71', 'cert-manager', { recursiveSettings: {} }, 'KV1207 settings.recursiveSettings'],
    ['1.76', 'cert-manager', { email: 'ops' }, 'KV1206 settings.email'],
  ])('for %s, %s rejects %j', (release, module, settings, expected) => {
    expect(faultsOf(release, module, settings)).toEqual([expected]);
  });
});
