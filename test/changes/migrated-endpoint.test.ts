import { Lock } from '../../lib/changes/lock/lock';
import { compareClusters } from '../../lib/plan/compare-clusters';
import { useProject } from '../kubeadm/law/project';
import { migrated } from './earlier-lock';

const synth = useProject();
const FIELD = 'kubeadm endpointNames';

function recordWith(virtualIp?: string) {
  const settings = virtualIp && { 'NodeLocalEndpoint.public': { virtualIp, subnet: '10.0.0.0/24' } };
  return Lock.parse(synth({ ...settings }).read('shape.json')).cluster('prod')!;
}

/** Stores a record without some of the fields that it tracks, and reads it again. */
function storedWithout(record, ...paths: string[]) {
  const { [FIELD]: _, ...fields } = record.fields;
  const tracked = { ...record.tracked, kubeadm: record.tracked.kubeadm.filter((path) => !paths.includes(path)) };
  return migrated({ ...record, unknown: undefined, fields, tracked });
}

describe('the virtual IP in a lock of 0.4.0', () => {
  let current, earlier;
  beforeAll(() => {
    current = recordWith('10.0.0.100');
    earlier = storedWithout(current, 'endpointNames');
  });

  it('has no row while it stays', () => {
    expect(compareClusters(earlier, current)).toEqual([]);
  });

  it.each([['10.0.0.101'], [undefined]])('needs new certificates when it becomes %s', (virtualIp) => {
    expect(compareClusters(earlier, recordWith(virtualIp))).toContainEqual(
      expect.objectContaining({ property: 'endpointNames', before: ['10.0.0.100'], delivery: 'runbook' }),
    );
  });

  it('does not come back after a runbook has removed it, although the route still has it', () => {
    expect(storedWithout(earlier).fields).not.toHaveProperty([FIELD]);
  });

  it('is not added to a cluster that somebody else has installed', () => {
    expect(storedWithout(current, 'endpointNames', 'kubeProxy').fields).not.toHaveProperty([FIELD]);
  });
});
