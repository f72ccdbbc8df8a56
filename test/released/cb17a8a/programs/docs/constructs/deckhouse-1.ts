import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

export const distribution = new Deckhouse({
  release: DeckhouseRelease.V1_76,
  cni: Cni.cilium({ tunnelMode: 'VXLAN' }),
  deckhouse: { releaseChannel: 'Stable' },
  global: { modules: { publicDomainTemplate: '%s.apps.example.com' } },
  controlPlaneManager: { apiserver: { certSANs: ['api.example.com'] } },
  install: { podSubnetCIDR: '10.112.0.0/16' },
});
