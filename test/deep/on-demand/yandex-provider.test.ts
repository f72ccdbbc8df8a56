/**
 * What the library writes for Yandex Cloud, validated by the provider itself: 0.130.0, the newest one that can be built from its sources.
 * It is in the mirror under the name of a version that the library allows.
 */
import { readdirSync } from 'node:fs';
import os from 'node:os';
import { join } from 'node:path';

import { App as TerraformApp, TerraformStack } from 'cdktf';

import { program as clusterProgram } from '../../../examples/kubeadm-yandex/main';
import { program as machinesProgram } from '../../../examples/yandex-machines/main';
import { ClusterApp } from '../../../lib/app';
import { ComputeDisk, YandexProvider } from '../../../lib/yandex';
import { kvorum } from '../../cli/kvorum';
import { describeConformance } from '../../judges/shared';
import { Terraform, terraformNeeds } from '../../judges/terraform';
import { freshFolder } from '../../support/folders';
import { PUBLIC_KEY } from '../../deckhouse/keys';
import { addSamples, BINDINGS } from '../../yandex/bindings';

jest.setTimeout(600_000);

/** What came after 0.130.0. */
const LATER = new Set(['kmsKeyId', 'allowZonalShift']);

const needs = { shared: terraformNeeds.shared, judges: [...terraformNeeds.judges, 'yandex-provider' as const] };

describeConformance("Yandex Cloud's own provider", needs, () => {
  const folder = freshFolder();
  let terraform: Terraform;

  beforeAll(() => {
    terraform = new Terraform(['0.150.0'], undefined, 'yandex-provider');
  });

  afterAll(() => terraform.stop());

  /** What it finds in each stack below a folder. */
  async function findings(stacks: string): Promise<Readonly<Record<string, readonly string[]>>> {
    const found: Record<string, readonly string[]> = {};
    for (const name of readdirSync(stacks)) {
      await terraform.init(join(stacks, name), { backend: false });
      found[name] = await terraform.validate(join(stacks, name));
    }
    return found;
  }

  it('accepts every resource with all of its properties', async () => {
    const app = new ClusterApp({ outdir: join(folder(), 'dist') });
    for (const binding of BINDINGS.filter(({ kind }) => kind !== 'provider')) {
      const stack = new TerraformStack(app, binding.name);
      new YandexProvider(stack, 'yandex', { zone: 'ru-central1-a' });
      addSamples(stack, binding, (sample) => withoutLater(sample) as object);
    }
    app.synth();
    const found = await findings(join(folder(), 'cdktf.out/stacks'));
    expect(Object.keys(found).length).toBe(BINDINGS.length - 1);
    expect(found).toEqual(Object.fromEntries(Object.keys(found).map((name) => [name, []])));
  });

  it('accepts the stacks of the examples', async () => {
    // The program reads its secrets there.
    const home = jest.spyOn(os, 'homedir').mockReturnValue(folder());
    expect(kvorum('secrets', 'init', join(folder(), '.kvorum/prod')).code).toBe(0);
    process.env.SSH_PUBLIC_KEY = PUBLIC_KEY;
    const app = new ClusterApp({ outdir: join(folder(), 'cluster/dist') });
    clusterProgram(app);
    app.synth();
    home.mockRestore();
    const machines = new TerraformApp({ outdir: join(folder(), 'machines'), stackTraces: false });
    machinesProgram(machines);
    machines.synth();
    const found = {
      ...(await findings(join(folder(), 'cluster/cdktf.out/stacks'))),
      ...(await findings(join(folder(), 'machines/stacks'))),
    };
    expect(Object.keys(found).length).toBeGreaterThan(4);
    expect(found).toEqual(Object.fromEntries(Object.keys(found).map((name) => [name, []])));
  });

  it('rejects what the library would not write', async () => {
    const app = new ClusterApp({ outdir: join(folder(), 'dist') });
    const stack = new TerraformStack(app, 'disk');
    new YandexProvider(stack, 'yandex');
    new ComputeDisk(stack, 'etcd', { size: 32 }).addOverride('size', 'large');
    app.synth();
    expect(await findings(join(folder(), 'cdktf.out/stacks'))).toEqual({ disk: [expect.stringContaining('number')] });
  });
});

function withoutLater(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutLater);
  if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype) return value;
  const kept = Object.entries(value).filter(([name]) => !LATER.has(name));
  return Object.fromEntries(kept.map(([name, field]) => [name, withoutLater(field)]));
}
