import { findRandomWords } from '../../../lib/core/secrets/random-words';
import { secretsInText } from '../../../lib/core/secrets/secrets-in-text';

const secretsOf = (text: string): readonly string[] =>
  secretsInText(text).map(({ start, end }) => text.slice(start, end));

describe('secretsInText', () => {
  it('keeps the tail of a secret that contains another one', () => {
    const url = 'postgres://app:inner-secret@db/tail';
    expect(secretsOf(`password=${url} next`)).toEqual([url]);
  });

  it('extends a secret to the end of one that overlaps it', () => {
    const key = '-----BEGIN PRIVATE KEY-----\nnot a key\n-----END PRIVATE KEY-----';
    expect(secretsOf(`token=head${key} next`)).toEqual([`head${key}`]);
  });

  it('does not join separate secrets', () => {
    expect(secretsOf('password=first postgres://app:second@db/tail')).toEqual(['first', 'second']);
  });
});

describe('the names of secrets in a script', () => {
  it('finds a secret after an empty variable', () => {
    expect(secretsOf('PASSPHRASE= PASSWORD="hunter22"')).toEqual(['hunter22']);
  });

  it('does not take the path of a private key for a secret', () => {
    expect(secretsOf('ansible-playbook --private-key=deploy.pem')).toEqual([]);
  });
});

const base64 = (text: string): string => Buffer.from(text).toString('base64');
const KEY = `-----BEGIN EC PRIVATE KEY-----\n${'q7Zk2Lw9'.repeat(8)}\n-----END EC PRIVATE KEY-----`;
const CERTIFICATE = KEY.replaceAll('EC PRIVATE KEY', 'CERTIFICATE');

// The secret is between « and ».
it.each([
  'password = "«blue \\" staple»" # old',
  "password: '«blue # staple»'",
  "password: «'it''s blue'»",
  'password: «red horse» # old\nuser: a',
  'db.password=«red horse»\n',
  'password: |\n  «first\n  second»\nuser: a',
  'password = """«first\nsecond»"""',
  '{"user":"a","password":"«red horse»","port":1}',
  'echo "{\\"password\\": \\"«red horse»\\"}"',
  '{ user: a, password: «hunter22», port: 1 }',
  'password: «trueblue»',
  'password: «/x8Fq2+abc»',
  'PASSWORD=«$ecret1Word» login',
  "PASSWORD='«$6$salt$hash»'",
  'PASSWORD=«${A:-hunter22}»',
  'PASSWORD=«red\\ horse» login',
  'REGISTRY_AUTH="«YTpi»"',
  'client-secret: «abcd»',
  'redis-server --requirepass «hunter22» --port 1',
  'port 1\nrequirepass «hunter22»\n',
  'proxmox:\n  token_id: a\n  token_secret: "«hunter22»"',
  'bgp_peerpass: «hunter22»',
  'kube-vip --bgppeers 10.0.0.1:65000::false,[fd00::1]:65000:«hunter22»:false',
  'PASSWORD=«$${A:-hunter22}»',
  "grep 'password=«hunter22»' file",
  "grep -q 'a' file && login --password=«.*hunter22»",
  'run "--token=«abcd»" now',
  'kubeadm join --token «abc.def» --v 1',
  'curl -sf -u «ops:hunter22» https://example.com',
  'postgres://app:«p@ss/word»@db/a@b'.replace('/word', 'word'),
  'postgres://app:«/a$b»@db',
  'https://me@example.com:«hunter22»@example.com',
  "  stats auth «'admin:red horse'» # old",
  '  stats auth «admin:red\\ horse»',
  '  user ops groups a,b password «$6$salt$hash»',
  '  auth_pass «"a b"»',
  'option httpchk GET / HTTP/1.1\\r\\nAuthorization:\\ Bearer\\ «abcdefgh»',
  'http-check send hdr Authorization "Bearer «abcdefgh»"',
  'url: «https://hooks.slack.com/services/T0/B0/abcdefgh»',
  'post «https://chat.example.com/hooks/q7zk2lw9x4m1c8v5b3n6» now',
  `echo «${base64(KEY)}» | base64 -d`,
  `base64 -d << EOF\n«${base64(KEY).replace(/.{76}/g, '$&\n')}»\nEOF`,
  `«${base64('kind: Config\nusers:\n- user:\n    token: abcd\n')}»`,
  `«${KEY.slice(0, 80)}»`,
  `# «${KEY}»`,
  '# token=«q7Zk2Lw9x4M1c8V5b3»',
  'kind: Secret\nstringData:\n  dsn: «abc def»\ntype: Opaque\n---\nkind: ConfigMap\ndata:\n  a: b\n',
  '{"kind":"Secret","data":{«"a":"b}c"»},"type":"Opaque"}',
  'password = "<secret:env:A>« staple»"',
])('finds the whole secret in %j', (marked) => {
  expect(secretsOf(marked.replace(/[«»]/g, ''))).toEqual([/«([^]*)»/.exec(marked)![1]]);
});

it.each([
  'password: true',
  'send "token=$${TOKEN}" --password=$$WORD --api-key="$$(cat file)"',
  "grep -nE 'password=[^ ]' file",
  'grep -E "^password:[[:blank:]]+x" file',
  "grep -oP 'token=\\K.*' file",
  'redis-server --requirepass $(WORD)',
  'bgp_peers: 10.0.0.1:65000::false,10.0.0.2:65000:${WORD}:false,10.0.0.3:65000:<secret:env:A>:false',
  'docker run -p 127.0.0.1:8080:80 keycloak',
  'token: /var/run/secrets/token',
  'PASSWORD=$PASSWORD login',
  'PASSWORD="${A}:${B}"',
  'PASSWORD="$(cat "$file")"',
  'password: {{ .Values.password }}',
  'password: "{{ x }}"',
  'password: op://infra/db/password',
  'password: vault:secret/data/db#password',
  'password:\n  name: a',
  'password: { name: a }',
  'PASSWORD=<secret:env:A> login https://<secret:env:B>@example.com https://a:<secret:env:C>@example.com',
  'read -p "Password: " word; echo "done"',
  'token = os.getenv("TOKEN")',
  'if token == other',
  '#-Dring.initial_token=token',
  '  # stats auth admin:admin',
  '  stats auth "admin:${PASSWORD}"',
  'initial-cluster-token: etcd-one',
  'https://example.com:8443/a@b oci://example.com/a:1@sha256:ab ssh://git@example.com:a/b@v1',
  'https://example.com/webhook/alerts',
  "grep -e '-----BEGIN PRIVATE KEY-----' key.pem",
  CERTIFICATE,
  base64(CERTIFICATE),
  `dockercfg: ${base64('{"auths":{"registry.example.com":{}}}')}`,
])('finds no secret in %j', (text) => {
  expect(secretsOf(text)).toEqual([]);
});

describe('random words', () => {
  it.each(['q7Zk2Lw9x4M1c8V5b3', 'run 9f86d081884c7d659a2feaa0c55ad015', 'r4Tn+x8KqP2vLm9Zc/bW3hY7uD'])(
    'are found in %s',
    (text) => expect(findRandomWords(text)).toHaveLength(1),
  );

  it.each([
    `example.com/a@sha256:${'9f86d081'.repeat(8)}`,
    '3f2b8c1e-9d4a-4e7b-a1c6-5b8e2d7f9a03',
    'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIq7Zk2Lw9x4M1c8V5b3',
    'RotateKubeletServerCertificate',
    '/etc/kubernetes/pki/apiserver-kubelet-client',
    'TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256',
    'ubuntu-24-04-lts-v20240101',
    CERTIFICATE,
    base64(CERTIFICATE),
  ])('are not found in %j', (text) => expect(findRandomWords(text)).toEqual([]));

  it.each(['folderID', 'checksum/config', 'commit'])('are not found in the field %s', (key) => {
    expect(findRandomWords('b1g7k2l9x4m1c8v5b3n6', key)).toEqual([]);
  });
});
