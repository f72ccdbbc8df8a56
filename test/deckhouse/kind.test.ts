import { Testing } from 'cdk8s';

import { MultiMasterCluster } from '../../lib/cluster';
import { copyProps } from '../../lib/core/schema/props';
import { Deckhouse } from '../../lib/deckhouse/deckhouse';
import { DeckhouseRelease } from '../../lib/deckhouse/release';
import { StaticClusterConfiguration } from '../../lib/deckhouse/resources/dhctl-documents';
import { errorsOf, refusals } from '../support/errors';
import { program } from './objects';

describe('props', () => {
  it.each([undefined, null, {}])('%p count as no props, without an error', (props) => {
    expect(copyProps('c/x', props as never)).toEqual({});
  });

  it.each(['x', 1, [], new Date(0), () => 1])("%p are rejected at the construct's path", (props) => {
    const [error] = errorsOf(() => copyProps('c/x', props as never));
    expect([error?.code, error?.path, error?.allowed]).toEqual(['KV1203', 'c/x', 'an object']);
  });
});

describe('a dhctl document', () => {
  const make = (props: unknown) => new StaticClusterConfiguration(program().chart, 'x', props as never);

  it('has no metadata', () => {
    expect(refusals(() => make({ metadata: { name: 'x' } }))).toEqual(['KV1201 metadata']);
  });

  it('is read once, and rejected if unreadable', () => {
    const networks: unknown[] = [];
    networks.push(networks);
    expect(refusals(() => make({ internalNetworkCIDRs: networks }))).toEqual(['KV1203 internalNetworkCIDRs[0]']);
  });
});

it('a setting that is not a list is reported by the schema', () => {
  const distribution = new Deckhouse({
    release: DeckhouseRelease.V1_77,
    controlPlaneManager: { apiserver: { certSANs: 7 as never } },
  });
  const make = () => new MultiMasterCluster(Testing.app(), 'prod', { replicas: 3, distribution });
  expect(refusals(make)).toEqual(['KV1203 settings.apiserver.certSANs']);
});
