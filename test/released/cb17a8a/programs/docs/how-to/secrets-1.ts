import { ClusterApp, SecretValue, SopsEncryption } from 'kvorum';

export const app = new ClusterApp({
  encryption: new SopsEncryption({
    recipients: ['age1ns24yl7zsqevp39fpttr49v6lyzd9lyepeqz9vy060ds5qdmacrs00nlg4'],
    digestKey: SecretValue.fromEnv('DIGEST_KEY'),
  }),
});
