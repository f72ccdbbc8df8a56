/** The classes of layer 1, with everything that they let users set, judged by Terraform at two versions of the provider. */
import { join } from 'node:path';

import { TerraformStack } from 'cdktf';

import { ClusterApp } from '../../../lib/app';
import { describeConformance } from '../../judges/shared';
import { providerVersions, Terraform, terraformNeeds } from '../../judges/terraform';
import { freshFolder } from '../../support/folders';
import { addSamples, BINDINGS } from '../../yandex/bindings';

describeConformance('every Yandex Cloud resource, with all of its properties', terraformNeeds, () => {
  const folder = freshFolder();

  it.each(providerVersions)('is created by Terraform, and the next plan is empty, at %s', async (version) => {
    const app = new ClusterApp({ outdir: join(folder(), 'dist') });
    const stack = new TerraformStack(app, 'all');
    const addresses: string[] = [];
    for (const binding of BINDINGS) {
      const { kind, table } = binding;
      // Each of several providers has another name, and one has none.
      const ids = addSamples(stack, binding, (sample, i) =>
        kind === 'provider' ? { ...sample, alias: i === 0 ? undefined : `other${i}` } : sample,
      );
      if (kind === 'resource') addresses.push(...ids.map((id) => `${table.type}.${id}`));
    }
    app.synth();
    const terraform = new Terraform([version]);
    try {
      const written = join(folder(), 'cdktf.out/stacks/all');
      expect(await terraform.init(written)).toBe(version);
      const { actions, errors } = await terraform.apply(written);
      expect(errors).toEqual([]);
      expect(actions).toEqual(Object.fromEntries(addresses.map((address) => [address, 'create'])));
      expect(await terraform.plan(written)).toEqual({ actions: {}, errors: [] });
    } finally {
      terraform.stop();
    }
  });
});
