/** Keys and hashes as editors on Windows save them. */
import { join } from 'node:path';

import { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import { Deckhouse, SSHCredentials, User } from 'kvorum/deckhouse';

import { MASTERS } from '../../kubeadm/clusters';
import { freshFolder, textsBelow } from '../../support/folders';
import { silentStderr } from '../../support/stderr';
import { base64, openSshKey } from '../keys';
import { asRunning } from '../running';

const folder = freshFolder();
silentStderr();

function written(name: string, saved: (text: string) => string): readonly string[] {
  const app = new ClusterApp({ outdir: join(folder(), name, 'dist') });
  const secret = (text: string): SecretValue => SecretValue.unsafePlainText(saved(text));
  const key = openSshKey('none');
  const ssh = { user: 'ops', privateKey: secret(key), sudoPassword: secret('password\n') };
  const infrastructure = new ExistingHosts({ masters: MASTERS, ssh });
  const cluster = asRunning(
    new MultiMasterCluster(app, 'prod', {
      replicas: 3,
      distribution: new Deckhouse(),
      infrastructure,
      runbooks: false,
    }),
  );
  new SSHCredentials(cluster, 'own', {
    metadata: { name: 'own' },
    spec: { user: 'ops', privateSSHKey: base64(saved(key)) },
  });
  new User(cluster, 'admin', {
    metadata: { name: 'admin' },
    spec: { email: 'a@example.org', password: secret(`$2y$10$${'a'.repeat(53)}`) },
  });
  app.synth();
  return Object.entries(textsBelow(join(folder(), name))).flatMap(([path, text]) =>
    /\.ya?ml$/.test(path) ? [text] : [],
  );
}

test('are written as if they came from ssh-keygen and htpasswd', () => {
  const clean = written('clean', (text) => text);
  expect(clean.join()).toContain('BEGIN OPENSSH PRIVATE KEY');
  // As `KEY=$(cat file)` leaves them.
  expect(written('shell', (text) => text.trimEnd())).toEqual(clean);
  expect(written('notepad', (text) => `\ufeff${text.replaceAll('\n', '\r\n')}`)).toEqual(clean);
});
