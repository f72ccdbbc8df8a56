import { SecretValue } from 'kvorum';
import { ResticRepository } from 'kvorum/etcd';

export const offCluster = new ResticRepository({
  image: 'docker.io/restic/restic:0.18.0',
  secretName: 'restic',
  environment: { RESTIC_REPOSITORY: 's3:s3.example.org/etcd', RESTIC_PASSWORD: SecretValue.fromFile('secrets/restic') },
});
