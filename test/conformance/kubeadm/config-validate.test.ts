/** `kvorum check` and `kubeadm config validate` give the same verdict on seeded variants of a configuration. */
import { join } from 'node:path';

import { kvorum } from '../../cli/kvorum';
import { put } from '../../existing/samples';
import { run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import type { Variant } from '../../kubeadm/configuration-variants';
import { FAULTS, fileWith, VALID } from '../../kubeadm/configuration-variants';
import { freshFolder } from '../../support/folders';
import { AT_LENGTH, randomNumbers } from '../../support/seed';

describeConformance('kubeadm config validate', { judges: ['kubeadm-1.34'] }, () => {
  const folder = freshFolder();
  const random = randomNumbers();
  const someValid = (): readonly Variant[] => [0, 1, 2].map(() => VALID[random(VALID.length)]!);

  async function verdictsOf(variants: readonly Variant[]): Promise<object> {
    const text = fileWith(variants);
    const file = join(put(folder(), { 'kubeadm.yaml': text }), 'kubeadm.yaml');
    const { code } = await run(judge('kubeadm-1.34'), ['config', 'validate', '--config', file]);
    const findings = JSON.parse(kvorum('check', '--json', file).out) as { level: string; code: string }[];
    // `kubeadm init` only warns about an unknown field.
    const isRejected = findings.some((one) => one.level === 'error' || one.code === 'KV6950');
    return { variants: JSON.stringify(variants), kubeadm: code === 0, kvorum: !isRejected };
  }

  it.each(VALID.map((one) => [one]))('both accept %j', async (variant) => {
    expect(await verdictsOf([variant])).toMatchObject({ kubeadm: true, kvorum: true });
  });

  it.each(FAULTS.map((one) => [one]))('both reject %j', async (fault) => {
    expect(await verdictsOf([fault])).toMatchObject({ kubeadm: false, kvorum: false });
  });

  it.each(Array.from({ length: AT_LENGTH ? 400 : 12 }, (_, i) => i))('both agree on mixture %d', async (i) => {
    const verdicts = await verdictsOf([...(i % 2 === 0 ? [] : [FAULTS[random(FAULTS.length)]!]), ...someValid()]);
    expect(verdicts).toEqual({ ...verdicts, kvorum: (verdicts as { kubeadm: boolean }).kubeadm });
  });
});
