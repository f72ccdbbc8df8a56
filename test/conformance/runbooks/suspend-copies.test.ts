/** The function with which a restore suspends a clone's off-cluster backups, against a real API server. */
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { App, Chart, Yaml } from 'cdk8s';
import { DeckhouseArchiveCopy } from 'kvorum/deckhouse';
import { EtcdBackup, EtcdVersion, RcloneRemote, ResticRepository } from 'kvorum/etcd';

import { BashFile } from '../../../lib/runbooks/bash-file';
import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { must } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';

const BASH = new BashFile(readFileSync(join(__dirname, '../../../lib/runbooks/steps/clone.sh'), 'utf8'));

function cronJobs(): string {
  const chart = new Chart(new App(), 'etcd', { namespace: 'backups' });
  const storage = { image: 'example.org/tool:1.0.0', secretName: 'storage' };
  const backup = {
    version: EtcdVersion.V3_6,
    image: 'registry.k8s.io/etcd:3.6.6-0',
    toolImage: storage.image,
    hostPath: '/var/backups/etcd',
  };
  const made = [
    new DeckhouseArchiveCopy(chart, 'archive', { offCluster: new ResticRepository(storage) }),
    new EtcdBackup(chart, 'local', backup),
    new EtcdBackup(chart, 'remote', {
      ...backup,
      offCluster: new RcloneRemote({ ...storage, destination: 's3:etcd' }),
    }),
  ];
  return Yaml.stringify(...made.map(({ resource }) => resource.toJson()));
}

describeConformance('the backups of a clone', { judges: apiServerJudges }, () => {
  let api: ApiServer;
  beforeAll(async () => void (api = await ApiServer.start()));
  afterAll(() => api.stop());

  it('are suspended if they leave the cluster, and stay so when their manifests are applied again', async () => {
    const env = {
      KUBECONFIG: api.kubeconfig,
      HOME: api.folder,
      PATH: `${dirname(judge('kubectl'))}:${process.env.PATH}`,
    };
    const bash = (script: string) => must('bash', ['-ec', script], { env, cwd: api.folder });
    await api.createNamespace('backups');
    writeFileSync(join(api.folder, 'jobs.yaml'), cronJobs());
    await bash('kubectl apply -f jobs.yaml; kubectl -n backups create job --from=cronjob/remote running');

    expect(await bash(`${BASH.definition('suspend_copies')}\nsuspend_copies`)).toBe(
      'backups/archive\nbackups/remote\n',
    );
    expect(await bash('kubectl -n backups get jobs -o name')).toBe('');
    await bash('kubectl apply -f jobs.yaml');
    expect(await bash("kubectl -n backups get cronjobs -o 'jsonpath={.items[*].spec.suspend}'")).toBe(
      'true false true',
    );
  });
});
