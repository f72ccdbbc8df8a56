/** Hosts whose zone is left: what the program writes until they have moved. */
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';

import type { ClusterApp } from 'kvorum';
import type { YandexCloudProps } from 'kvorum/yandex';

import { adopted, changed, outputOf } from '../cluster/changed-programs';
import { kvorum } from '../cli/kvorum';
import { newFolder, removeFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import type { Resource, Stack } from './cloud-cluster';
import { backend, cluster, stacksIn } from './cloud-cluster';

silentStderr();

const program =
  (letters: string, change: Partial<YandexCloudProps> = {}) =>
  (app: ClusterApp): void => {
    const zones = [...letters].map((letter) => `ru-central1-${letter as 'a' | 'b' | 'd' | 'e'}` as const);
    cluster(app, { backend, publicApi: true, zones, ...change });
  };

let folder: string;
let lock: string;
beforeAll(() => (lock = adopted(program('abd'), (folder = newFolder()))));
afterAll(() => removeFolder(folder));

const resource = (stacks: ReadonlyMap<string, Stack>, stack: string, type: string, name: string): Resource =>
  stacks.get(stack)!.resource![`yandex_${type}`]![name]!;

it('the plan names each of them, and the runbook', () => {
  const { code, text } = changed(program('ade'), lock);
  expect(code).toBe(3);
  expect(text).toMatch(/master master-1 +zone +ru-central1-b -> ru-central1-e +needs a runbook: move-hosts/);
  expect(text).toMatch(/worker worker-1 +zone +ru-central1-b -> ru-central1-d +needs a runbook: move-hosts/);
  expect(text).not.toMatch(/master-[02] +(zone|address)|replace-master/);
});

it('their machines and disks stay in place until they are recreated, and both subnets exist', () => {
  const { app } = changed(program('ade'), lock);
  const stacks = stacksIn(app);
  const ignored = (stack: string, name: string): unknown =>
    resource(stacks, `prod-${stack}`, 'compute_instance', name).lifecycle?.ignore_changes?.includes('zone');
  expect([ignored('master-0', 'master_0'), ignored('master-1', 'master_1'), ignored('workers', 'worker_1')]).toEqual([
    ...[false, true, true],
  ]);
  expect(resource(stacks, 'prod-master-1', 'compute_disk', 'master_1_etcd').lifecycle).toEqual({
    ...{ ignore_changes: ['zone'], prevent_destroy: true },
  });
  const zones = Object.keys(stacks.get('prod-network')!.resource!.yandex_vpc_subnet!);
  expect(zones.map((zone) => zone.slice(-1)).join('')).toBe('abde');
  const { target } = resource(stacks, 'prod-network', 'lb_target_group', 'prod_api');
  expect((target as readonly { readonly address: string }[]).map(({ address }) => address)).toEqual([
    ...['10.10.0.10', '10.10.192.11', '10.10.64.11', '10.10.128.12'],
  ]);
});

it('their move is still pending after the ordinary part of the change is accepted', () => {
  const { app } = changed(program('ade'), lock);
  const copy = join(folder, 'copy.json');
  copyFileSync(lock, copy);
  expect(kvorum('accept', '--ordinary', '--lock', copy, '--output', app.kvorumOutdir)).toMatchObject({ code: 0 });
  const next = changed(program('ade'), copy);
  expect(next.text).toMatch(/master master-1 +zone +ru-central1-b -> ru-central1-e +needs a runbook: move-hosts/);
  const machine = resource(stacksIn(next.app), 'prod-master-1', 'compute_instance', 'master_1');
  expect(machine.lifecycle?.ignore_changes).toContain('zone');
});

it('apply.sh checks a master at its old address, then at its new one', () => {
  const rowOf = (letters: string): string | undefined =>
    /'prod-master-1 .*'/.exec(outputOf(changed(program(letters), lock).app, 'prod/apply.sh'))?.[0];
  expect(rowOf('ade')).toBe("'prod-master-1 10.10.64.11,10.10.192.11 - prod-master-1(-etcd)? master-1'");
  expect(rowOf('abd')).toBe("'prod-master-1 10.10.64.11 - prod-master-1(-etcd)? master-1'");
});
