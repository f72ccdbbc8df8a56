import { SecretValue } from 'kvorum';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

export const distribution = new Deckhouse({
  release: DeckhouseRelease.of('1.77.9'),
  deckhouse: {
    registry: {
      unmanaged: { imagesRepo: 'harbor.example.org/deckhouse/ce', username: 'robot', password: SecretValue.fromEnv('HARBOR_TOKEN') },
    },
  },
  install: { proxy: { httpsProxy: 'http://proxy.example.org:3128', noProxy: ['10.0.0.0/24'] } },
});
