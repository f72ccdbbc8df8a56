import type { Change } from '../../lib/changes/change';
import { holdBack } from '../../lib/changes/hold-back/hold-back';
import { PLATFORMS } from '../../lib/plan/compare-clusters';
import { onHosts } from '../cluster/deployed-programs';
import { recordOf } from './records';

const KINDS = ['StaticInstance', 'NodeGroup', 'ModuleConfig'];
const base = recordOf(onHosts());

/** The names of the files next to a runbook that holds back one object of each kind. */
function heldFiles(mastersBefore: number, mastersAfter: number): readonly string[] {
  const record = (masters: number, value: string) => {
    const values = Object.fromEntries(KINDS.map((kind) => [`${kind}/one spec.value`, value]));
    return { ...base, masters, held: { 'scale-masters': values } };
  };
  const changes = [{ runbook: 'scale-masters' } as Change];
  const comparison = { before: record(mastersBefore, 'old'), after: record(mastersAfter, 'new'), platforms: PLATFORMS };
  const revision = holdBack('prod', comparison, changes);
  for (const kind of KINDS) revision.written({ kind, metadata: { name: 'one' }, spec: { value: 'new' } });
  return revision.files().map(({ path }) => path.replace('prod/runbooks/scale-masters/', ''));
}

describe('the order of held files', () => {
  it('has the NodeGroup last if masters are added', () => {
    expect(heldFiles(1, 3)).toEqual([
      '01-ModuleConfig-one.yaml',
      '02-StaticInstance-one.yaml',
      '03-NodeGroup-one.yaml',
    ]);
  });

  it.each([
    ['masters are removed', 1],
    ['the number of masters stays', 3],
  ])('has the NodeGroup first if %s', (_, masters) => {
    expect(heldFiles(3, masters)).toEqual([
      '01-NodeGroup-one.yaml',
      '02-StaticInstance-one.yaml',
      '03-ModuleConfig-one.yaml',
    ]);
  });
});
