import { SecretValue } from '../../../lib';
import { Cni, CniModule, ModuleConfig } from '../../../lib/deckhouse';
import type { Program } from './outcome';
import { outcome } from './outcome';

type Settings = Readonly<Record<string, unknown>>;

const codes = (program: Program, release = '1.77'): string =>
  outcome('KV343', program, release)
    .map((text) => text.slice(0, 6))
    .join();

const moduleConfig =
  (name: string, settings: Settings, enabled = true): Program =>
  (chart) =>
    new ModuleConfig(chart, name, {
      metadata: { name },
      spec: { enabled, version: name === 'user-authn' ? 2 : 1, settings },
    });

const SOURCE = { imagesRepo: 'registry.example.com/deckhouse' };
const solver = (cpu: unknown): Settings => ({ letsencrypt: { resources: { limits: { cpu } } } });

it.each<[string, string, Settings, Settings]>([
  ['KV3431', 'deckhouse', { registry: { mode: 'Direct' } }, { registry: { mode: 'Direct', direct: SOURCE } }],
  ['KV3431', 'deckhouse', { registry: { mode: 'Proxy' } }, { registry: { mode: 'Proxy', proxy: SOURCE } }],
  ['KV3431', 'deckhouse', { registry: { unmanaged: { scheme: 'HTTP' } } }, { registry: { mode: 'Unmanaged' } }],
  [
    'KV3432',
    'user-authn',
    { idTokenTTL: '61m', refreshTokenAbsoluteLifetime: '1h' },
    { idTokenTTL: '60m', refreshTokenAbsoluteLifetime: '1h' },
  ],
  ['KV3432', 'user-authn', { refreshTokenAbsoluteLifetime: '9m' }, { refreshTokenAbsoluteLifetime: '10m' }],
  [
    'KV3433',
    'user-authn',
    { passwordPolicy: { complexityLevel: 'Custom' } },
    { passwordPolicy: { complexityLevel: 'Good' } },
  ],
  [
    'KV3433',
    'user-authn',
    { passwordPolicy: { custom: { minLength: 12 } } },
    { passwordPolicy: { complexityLevel: 'Custom', custom: { minLength: 12 } } },
  ],
  ['KV3434', 'cert-manager', { email: 'ops@example,com' }, { email: 'on.call+tls@example.com' }],
  ['KV3434', 'cert-manager', solver(1), solver('1')],
])('%s: %s rejects %j, and accepts %j', (code, module, rejected, accepted) => {
  expect(codes(moduleConfig(module, rejected))).toBe(code);
  expect(codes(moduleConfig(module, rejected, false))).toBe('');
  expect(codes(moduleConfig(module, accepted))).toBe('');
});

it('does not take the placeholder of a secret for its value', () => {
  expect(codes(moduleConfig('cert-manager', { cloudDNSServiceAccount: SecretValue.fromEnv('KEY') }))).toBe('');
});

it('does not limit ID tokens in a release without the lifetime of refresh tokens', () => {
  expect(codes(moduleConfig('user-authn', { idTokenTTL: '5000h' }), '1.74')).toBe('');
});

it.each([
  ['1.75', 'KV1207', 'KV1207'],
  ['1.76.17', 'KV3435', 'KV1207'],
  ['1.76', '', 'KV1207'],
  ['1.77.2', 'KV3435', 'KV3435'],
  ['1.77.3', 'KV3435', ''],
  ['1.77.6', '', ''],
  ['1.78', '', ''],
])('in %s, ipv4OptionsGuard gives %j, and highAvailability of cert-manager %j', (release, ofGuard, ofCertManager) => {
  const settings = { ipv4OptionsGuard: { mode: 'Enforce' } } as const;
  for (const cni of [Cni.cilium(settings), Cni.flannel(settings), Cni.simpleBridge(settings)])
    expect(codes((chart) => new CniModule(chart, 'cni', { cni }), release)).toBe(ofGuard);
  expect(codes(moduleConfig('cert-manager', { highAvailability: true }), release)).toBe(ofCertManager);
});
