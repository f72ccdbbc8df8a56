import { Chart } from 'cdk8s';
import { TerraformOutput, TerraformStack } from 'cdktf';
import { ClusterApp } from 'kvorum';

import { OwnedContext } from '../../lib/cluster/owned-context';
import { FileContent, OutputFile } from '../../lib/core/output/output-file';
import { ClusterStacks } from '../../lib/terraform/cluster-stacks';
import { VpcNetwork, YandexProvider } from '../../lib/yandex';

test("the program's own stacks that a cluster needs are listed in the order of their dependencies", () => {
  const app = ClusterApp.forTesting();
  const addProvider = (stack: TerraformStack): void => void new YandexProvider(stack, 'yandex');
  const [addresses, base] = ['addresses', 'base', 'unrelated'].map((id) => new TerraformStack(app, id));
  [addresses!, base!].forEach(addProvider);
  const refer = (from: TerraformStack, to: TerraformStack): void =>
    void new TerraformOutput(from, to.node.id, { value: new VpcNetwork(to, from.node.id, {}).id });

  const chart = new Chart(app, 'prod');
  const stacks = new ClusterStacks(new OwnedContext(chart, 3), addProvider);
  stacks.add('network');
  refer(stacks.add('master-0'), addresses!);
  refer(stacks.add('master-1'), addresses!);
  refer(addresses!, base!);
  const content = FileContent.lazy(() => stacks.foreignDependencies().join(' '));
  new OutputFile(chart, 'list', { path: 'list', content });

  expect(app.render().find(({ path }) => path === 'list')?.text).toBe('base addresses');
});
