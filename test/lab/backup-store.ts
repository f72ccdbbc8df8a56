/** A store for backups outside the cluster: rclone's WebDAV server at the lab's gateway. */
import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

import { must } from '../judges/run';
import { judge } from '../judges/shared';
import { startDaemon } from './daemon';
import { link, write } from './files';
import type { Journey } from './journey';
import { buildLayer } from './layers';
import { inNamespace } from './network';

export const STORE_JUDGES = ['rclone', 'age', 'age-keygen'] as const;
const PASSWORD = 'only-for-the-lab';

/** Starts the store, and edits the program so that it uploads an encrypted backup every two minutes. */
export async function useBackupStore(journey: Journey): Promise<void> {
  const { lab, reader } = journey;
  const address = `${lab.network.gateway}:8333`;
  const folder = join(lab.folder, 'store');
  mkdirSync(join(folder, 'prod'), { recursive: true });
  const server = [
    judge('rclone'),
    'serve',
    'webdav',
    folder,
    '--addr',
    address,
    '--user',
    'backup',
    '--pass',
    PASSWORD,
  ];
  startDaemon('ip', inNamespace(lab.network.namespace, ...server), `${folder}.log`);
  for (const name of ['rclone', 'age'] as const) {
    const layer = await buildLayer({ binaries: { [`usr/local/bin/${name}`]: judge(name) } });
    lab.servers.addImage({ name: `lab/${name}`, tag: '1', layers: [layer] });
    link(join(lab.folder, 'bin', name), judge(name));
  }

  const secrets = join(reader.project, 'secrets');
  write(join(secrets, 'store-password'), await must(judge('rclone'), ['obscure', PASSWORD]), 0o600);
  write(join(secrets, 'backup.key'), await must(judge('age-keygen'), []), 0o600);
  const recipient = (await must(judge('age-keygen'), ['-y', join(secrets, 'backup.key')])).trim();
  const backup = `etcd: { backup: {
    schedule: '*/2 * * * *',
    encryption: new AgeEncryption({ image: 'docker.io/lab/age:1', recipients: ['${recipient}'] }),
    offCluster: new RcloneRemote({
      image: 'docker.io/lab/rclone:1',
      secretName: 'etcd-backup',
      destination: 'store:prod',
      environment: {
        RCLONE_CONFIG_STORE_TYPE: 'webdav',
        RCLONE_CONFIG_STORE_URL: 'http://${address}',
        RCLONE_CONFIG_STORE_USER: 'backup',
        RCLONE_CONFIG_STORE_PASS: SecretValue.fromFile('secrets/store-password'),
      },
    }),
  } },`;
  const imports = "import { SecretValue } from 'kvorum';\nimport { AgeEncryption, RcloneRemote } from 'kvorum/etcd';\n";
  journey.edit([/^/, imports], ['distribution:', `${backup}\ndistribution:`]);
}

/** The paths in the store. */
export function storedFiles({ lab }: Journey): readonly string[] {
  return readdirSync(join(lab.folder, 'store/prod'), { recursive: true, encoding: 'utf8' }).sort();
}
