/** Names of Secrets and of their keys, and the secrets that look like them. */
import { Chart, Testing } from 'cdk8s';

import { ClusterApp } from '../../../lib';
import { collectFindings } from '../../../lib/core/errors/findings';
import { Manifests } from '../../../lib/existing';
import { Inventory } from '../../../lib/existing/inventory';
import { secretsOfObject } from '../../../lib/existing/secrets/object-secrets';
import { silentStderr } from '../../support/stderr';
import { stream } from '../samples';
import { core, widget } from './planted';

silentStderr();

const RANDOM = 'q7Zk2Lw9x4M1c8V5b3';
const UUID = 'af2b8c1e-9d4a-4e7b-a1c6-5b8e2d7f9a03';
const annotated = (key: string, value: string): object =>
  core('Service', 'a', { metadata: { name: 'a', annotations: { [`example.com/${key}`]: value } } });
const withEnv = (name: string, value: string): object => widget('a', { env: [{ name, value }] });
const REDIS = widget('a', { args: ['--requirepass', 'hunter22'] });

it.each<[object, readonly string[]]>([
  [annotated('pluginClientSecret', 'plugin-client-tls'), []],
  [annotated('client-secret', 'shop/login'), []],
  [annotated('client-secret', 'hunter22'), ['hunter22']],
  [annotated('client-secret', UUID), [UUID]],
  [annotated('password', 'red-horse'), ['red-horse']],
  [widget('a', { clientSecret: 'red-horse' }), ['red-horse']],
  [widget('a', { cloudSecretRef: { key: { apiToken: 'cloud', privateKey: 'ssh-key' } } }), []],
  [widget('a', { cloudSecretRef: { key: { apiToken: RANDOM } } }), [RANDOM]],
  [widget('a', { databaseUrlSecretKey: 'uri', tokenSecret: 'login' }), []],
  [widget('a', { values: { token_secret: 'hunter22' } }), ['hunter22']],
  [withEnv('PASSWORD', '$${WORD}'), []],
  [withEnv('bgp_peerpass', 'hunter22'), ['hunter22']],
  [withEnv('bgp_peers', '10.0.0.1:65000:one:false,10.0.0.2:65000::false,10.0.0.3:1:two'), ['one', 'two']],
  [REDIS, ['hunter22']],
])('%j has the secrets %j', (object, expected) => {
  const secrets = new Inventory([{ name: 'a.yaml', content: stream(object) }]).objects.flatMap(secretsOfObject);
  expect(secrets.flatMap(({ text, plain }) => plain.map(({ start, end }) => text.slice(start, end)))).toEqual(expected);
});

describe('Manifests', () => {
  it('passes on the name of a Secret in an annotation', () => {
    const app = ClusterApp.forTesting();
    Manifests.fromYaml(new Chart(app, 'a'), 'a', stream(annotated('clientSecret', 'client-tls')));
    expect(app.synthYaml()).toContain('client-tls');
  });

  it('hides a password in an argument', () => {
    const app = ClusterApp.forTesting();
    Manifests.fromYaml(new Chart(app, 'a'), 'a', stream(REDIS));
    expect(collectFindings(app).warnings.map(({ type }) => type.code)).toEqual(['KV9006']);
    expect(app.synthYaml()).not.toContain('hunter22');
  });

  it.each([
    ['in a plain App', () => Testing.app(), REDIS],
    ['in an annotation', () => ClusterApp.forTesting(), annotated('peerpass', 'hunter22')],
  ])('rejects a secret that cannot be hidden %s', (_, newApp, object) => {
    const app = newApp();
    Manifests.fromYaml(new Chart(app, 'a'), 'a', stream(object));
    expect(() => app.synthYaml()).toThrow('KV1110');
  });
});
