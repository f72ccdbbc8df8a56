/** Random machines of layer 2, whole and damaged: what the classes accept, Terraform and the rules of the cloud accept as well. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { TerraformStack } from 'cdktf';

import { ClusterApp } from '../../../lib/app';
import { Findings, KvorumError } from '../../../lib/core';
import {
  MasterInstance,
  type MasterInstanceProps,
  WorkerInstance,
  YandexNetwork,
  YandexProvider,
} from '../../../lib/yandex';
import { run } from '../../judges/run';
import { describeConformance, shared } from '../../judges/shared';
import { Terraform, terraformNeeds } from '../../judges/terraform';
import { YANDEX_CONSTRAINTS } from '../../judges/terraform-rules';
import { freshFolder } from '../../support/folders';
import { cases } from '../../support/seed';
import { Mulberry } from '../mulberry';

const SEED = Number(process.env.KVORUM_SEED ?? 20266);
/** Terraform writes its whole state after each change, so many small stacks take a fraction of the time of a large one. */
const STACKS = cases(10);
/** Machines of each kind in a stack. */
const EACH = 20;

interface Size {
  readonly core_fraction: readonly number[];
  readonly cores: readonly number[];
  readonly memory_per_core: readonly number[];
}

const TEXTS = [
  ...['', 'a', 'UPPER', 'under_score', '-a', '1st', 'two words', 'a'.repeat(64), 'umläut', 'a\nb', '\u0000', '\ud800'],
  ...[
    '${var.x}',
    '%{if true}',
    '$${a}',
    '"',
    '\\',
    '../x',
    '/etc/passwd',
    '{}',
    '[]',
    'null',
    '#cloud-config\n${HOME}',
  ],
  ...['10.0.0.1', '10.0.0.255', '10.200.0.10', '999.1.1.1', '::1', 'ru-central1-c', 'network-hdd', 'standard-v9'],
];
const VALUES = [...TEXTS, -1, 0, 1, 3, 2.5, 1e9, Number.NaN, null, true, false, [], {}, [''], { a: 1 }, { 'A b': '' }];

describeConformance(`random machines, seed ${SEED}`, terraformNeeds, () => {
  const folder = freshFolder();
  const rules = YANDEX_CONSTRAINTS;
  const { platforms } = JSON.parse(readFileSync(rules, 'utf8')) as { platforms: Record<string, readonly Size[]> };

  it(`are taken by Terraform and keep to the rules: ${STACKS * EACH} whole ones, and what is left of as many damaged ones`, async () => {
    const random = new Mulberry(SEED);
    const app = new ClusterApp({ outdir: join(folder(), 'dist') });
    Findings.of(app).acknowledge('KV7105', 'a small etcd disk is slow, but the cloud accepts it');

    /** A machine that nothing is wrong with. */
    function machine(id: string, network: YandexNetwork): MasterInstanceProps {
      const platform = random.pick(Object.keys(platforms));
      const size = random.pick(platforms[platform]!.filter((each) => each.core_fraction.includes(100)));
      const cores = random.pick(size.cores);
      const subnet = random.pick(
        network.subnets.filter(({ zone }) => platform !== 'standard-v1' || zone !== 'ru-central1-d'),
      );
      const isStepped = random.below(3) === 0;
      const optional = {
        bootDiskSize: 93 * (1 + random.below(4)),
        diskType: isStepped ? 'network-ssd-io-m3' : 'network-ssd',
        securityGroupIds: ['enp1', 'enp2'].slice(random.below(2)),
        userData: random.pick(TEXTS.slice(1)).repeat(1 + random.below(3)),
        publicAddress: '198.51.100.7',
        serviceAccountId: 'aje1',
        labels: { role: random.pick(['master', 'a.b/c', '']) },
        replacing: random.below(2) === 0,
      };
      const given = Object.fromEntries(random.some(Object.entries(optional), 2));
      return {
        ...{
          cluster: `lab-${id}`,
          host: `host-${id}`,
          subnet,
          address: subnet.address(3 + random.below(8)),
          imageId: 'fd8a',
        },
        ...{ platform: platform as MasterInstanceProps['platform'], cores },
        memory: cores * random.pick(size.memory_per_core),
        // Disks that come in steps need sizes that fit.
        ...(given.diskType === undefined ? given : { ...given, bootDiskSize: optional.bootDiskSize }),
      };
    }
    let refused = 0;
    const stacks = Array.from({ length: STACKS }, (_, number) => {
      const stack = new TerraformStack(app, `stack-${number}`);
      new YandexProvider(stack, 'yandex');
      const cidr = `10.${number * 4}.0.0/${14 + random.below(13)}`;
      const network = new YandexNetwork(stack, 'network', { name: 'lab', cidr, natGateway: random.below(2) === 0 });
      for (let i = 0; i < 2 * EACH; i++) {
        const Machine = random.pick([MasterInstance, WorkerInstance]);
        const props = machine(`${number}-${i}`, network);
        const damaged = random.pick([...Object.keys(props), 'userData', 'diskType', 'labels', 'etcdDiskSize']);
        const damage = random.pick(VALUES);
        try {
          new Machine(stack, `machine-${i}`, i < EACH ? props : { ...props, [damaged]: damage });
        } catch (error) {
          if (i < EACH || !KvorumError.isKvorumError(error)) throw error;
          refused++;
        }
      }
      return stack.node.id;
    });
    // Most damage is seen, and some is none.
    expect(refused).toBeGreaterThan((STACKS * EACH) / 2);
    expect(refused).toBeLessThan(STACKS * EACH);
    app.synth();

    const written = join(folder(), 'cdktf.out/stacks');
    const checker = [join(__dirname, '../../judges/tfcheck.mjs'), '--schema', shared('upstream/yandex/schema.json')];
    const { stdout } = await run(process.execPath, [...checker, '--constraints', rules, '--json', written]);
    expect((JSON.parse(stdout) as { findings: unknown }).findings).toEqual([]);
    const terraform = new Terraform(['0.150.0'], '0s');
    try {
      for (const stack of stacks.map((name) => join(written, name))) {
        await terraform.init(stack);
        expect((await terraform.apply(stack)).errors).toEqual([]);
        expect(await terraform.plan(stack)).toEqual({ actions: {}, errors: [] });
      }
    } finally {
      terraform.stop();
    }
  });
});
