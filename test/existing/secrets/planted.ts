/** The places in which a secret can be, for the tests that plant one there. */
import { dump } from 'js-yaml';

import { d8, HAPROXY, moduleConfig, withPassword } from '../samples';

export const base64 = (text: string): string => Buffer.from(text).toString('base64');

/** A secret in an object or in a file. */
export interface Planted {
  /** The secret as it is written there, which is the value of its variable. */
  readonly written: string;
  readonly object?: any;
  readonly file?: readonly [extension: string, text: string];
}

/** Plants a value, or its mark where the syntax allows only a word, in an object with a name. */
export type Place = (name: string, value: string, mark: string) => Planted;

export const core = (kind: string, name: string, fields: object) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, namespace: 'shop' },
  ...fields,
});
export const widget = (name: string, spec: object) => ({
  ...core('Widget', name, { spec }),
  apiVersion: 'example.com/v1',
});
const pem = (mark: string): string => `-----BEGIN PRIVATE KEY-----\n${mark}\n-----END PRIVATE KEY-----`;
const kubeconfig = (mark: string): string => dump({ kind: 'Config', users: [{ name: 'a', user: { token: mark } }] });
const oneLine = (value: string): string => value.replaceAll('\n', ' ');

const field =
  (make: (name: string, written: string) => object, write = (value: string, _mark: string) => value): Place =>
  (name, value, mark) => ({ written: write(value, mark), object: make(name, write(value, mark)) });
const inText = (make: (written: string) => string, write: (value: string, mark: string) => string): Place =>
  field((name, written) => core('ConfigMap', name, { data: { file: `first\n${make(written)}\nlast\n` } }), write);
const inFile =
  (extension: string, make: (written: string) => string, write: (value: string, mark: string) => string): Place =>
  (_name, value, mark) => ({ written: write(value, mark), file: [extension, make(write(value, mark))] });
const word = (_value: string, mark: string): string => mark;
const escaped = (value: string): string => JSON.stringify(value).slice(1, -1);

export const PLACES: readonly Place[] = [
  field((name, a) => core('Secret', name, { stringData: { dsn: a } })),
  field((name, a) => core('Secret', name, { data: { anything: a } }), base64),
  field((name, a) => widget(name, { objects: [core('Secret', 'inner', { stringData: { dsn: a } })] })),
  field((name, a) => widget(name, { oidc: { 'client-secret': a } })),
  field((name, a) => widget(name, { env: [{ name: 'DB_PASSWORD', value: a }] })),
  field((name, a) => widget(name, { args: ['--user', 'ops', '--password', a] })),
  field(
    (name, a) => widget(name, { blob: a }),
    (_, mark) => base64(pem(mark)),
  ),
  field(
    (name, a) => widget(name, { blob: a }),
    (_, mark) => base64(kubeconfig(mark)),
  ),
  field(
    (name, a) => widget(name, { notify: a }),
    (_, mark) => `https://hooks.slack.com/services/T0/B0/${mark}`,
  ),
  field((name, a) => d8('v1', 'DexProvider', name, { ldap: { bindPW: a } })),
  field((name, a) => d8('v1alpha1', 'ModuleSource', name, { registry: { dockerCfg: a } })),
  field((name, a) => d8('v1alpha1', 'ClusterLogDestination', name, { loki: { tls: { clientCrt: { keyFile: a } } } })),
  field((name, a) => d8('v1', 'GrafanaAdditionalDatasource', name, { secureJsonData: { httpHeaderValue1: a } })),
  field((name, a) => d8('v1alpha1', 'CustomAlertmanager', name, { external: { tls: { key: a } } })),
  field((name, a) => moduleConfig(name, { version: 1, settings: { tlsParameters: { mtls: { clientKey: a } } } })),
  field((name, a) => moduleConfig(name, { version: 1, settings: { madisonAuthKey: a } })),
  // The import copies a static Pod to files/.
  field((name, a) => ({
    ...core('Pod', name, { spec: { containers: [{ name: 'a', env: [{ name: 'TOKEN', value: a }] }] } }),
    metadata: { name, namespace: 'kube-system' },
  })),
  inText((a) => `[Global]\napplication-credential-secret=${a}`, word),
  inText((a) => `password = "${a}"`, escaped),
  inText((a) => `{"user": "ops", "apiKey": "${a}", "port": 1}`, escaped),
  inText(
    (a) => `export REGISTRY_AUTH='${a}'`,
    (value) => value.replaceAll("'", ''),
  ),
  inText(
    (a) => `  password: ${a}`,
    (_, mark) => `true ${mark} ${mark}`,
  ),
  inText(
    (a) => `psql postgres://app:${a}@db/shop`,
    (_, mark) => `$${mark}@${mark}`,
  ),
  inText(
    (a) => a,
    (_, mark) => pem(mark),
  ),
  inText((a) => `kubectl apply -f - << EOF\nkind: Secret\nstringData:\n  dsn: "${a}"\nEOF`, escaped),
  inFile(
    'cfg',
    (a) => `${HAPROXY}  stats auth ${a}\n`,
    (value) => `'admin:${oneLine(value).replace(/'|\{\{/g, '')}'`,
  ),
  inFile(
    'cfg',
    (a) => `${HAPROXY}userlist a\n  group b\n  user c groups b password ${a}\n`,
    (_, mark) => `$6$a$${mark}`,
  ),
  inFile('cfg', (a) => `${HAPROXY}  option httpchk GET / HTTP/1.1\\r\\nAuthorization:\\ Bearer\\ ${a}\n`, word),
  inFile('conf', withPassword, (_, mark) => `"${mark} #${mark}"`),
];

/** Values that are hard to delimit or to write. Every part that a cut could leave has the mark. */
export const FORMS: readonly ((mark: string) => string)[] = [
  (mark) => mark,
  (mark) => `${mark} up #${mark}`,
  (mark) => `*${mark}`,
  (mark) => `/${mark}`,
  (mark) => `$${mark}$&`,
  (mark) => `true${mark}`,
  (mark) => `${mark}@${mark}: ${mark}`,
  (mark) => `${mark}"${mark}'${mark}\\${mark}`,
  (mark) => JSON.stringify({ [mark]: [mark] }),
  (mark) => `${mark}\n  ${mark}\n`,
  (mark) => `{{ a }}${mark}`,
  (mark) => `пароль ${mark}`,
];

/** A secret that was planted. */
export interface Secret extends Planted {
  readonly name: string;
  readonly mark: string;
}

/** One secret in every place. Marks have no vowels, so that no part of one is in a word. */
export function plant(random: (limit: number) => number, prefix = 'planted'): readonly Secret[] {
  const pick = <T>(items: ArrayLike<T>): T => items[random(items.length)]!;
  return PLACES.map((place, i) => {
    const mark = Array.from({ length: 12 }, (_, n) => pick(n % 3 === 2 ? 'QZXJ' : 'bcdfghkmnpvw')).join('');
    const name = `${prefix}-${i}-x`;
    return { ...place(name, pick(FORMS)(mark), mark), name, mark };
  });
}

/** The names of the secrets of which a string has six characters, or the base64 at any alignment. */
export function leaksIn(output: unknown, secrets: readonly Secret[]): readonly string[] {
  const text = JSON.stringify(output);
  const partsOf = (mark: string): readonly string[] => [
    ...Array.from({ length: mark.length - 5 }, (_, i) => mark.slice(i, i + 6)),
    ...[0, 1, 2].map((i) => base64(mark.slice(i, i + 9))),
  ];
  return secrets.filter(({ mark }) => partsOf(mark).some((part) => text.includes(part))).map(({ written }) => written);
}
