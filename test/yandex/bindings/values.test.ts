import { Lazy as CharLazy } from 'cdk8s';
import { Fn, TerraformVariable, Token } from 'cdktf';

import type { ComputeInstanceConfig } from '../../../lib/yandex';
import {
  ComputeDisk,
  ComputeInstance,
  DataYandexClientConfig,
  TerraformExpression,
  VpcNetwork,
  VpcSubnet,
  YandexProvider,
} from '../../../lib/yandex';
import { codesOf, errorOf, refusals } from '../../support/errors';
import { acknowledged, found } from '../../support/findings';
import { newStack, written } from '../stacks';

const MACHINE: ComputeInstanceConfig = {
  resources: { cores: 2, memory: 4 },
  bootDisk: { diskId: 'epd1' },
  networkInterface: [{ subnetId: 'e9b1' }],
};

/** What is written of the description of a network. */
function description(text: string): unknown {
  const stack = newStack();
  new VpcNetwork(stack, 'it', { description: text });
  return written(stack).resource!.yandex_vpc_network!.it!.description;
}

describe('a string', () => {
  it.each([
    ['costs ${HOME}', 'costs $${HOME}'],
    ['%{ if x }y%{ endif }', '%%{ if x }y%%{ endif }'],
    ['$${x} } $x %y', '$$${x} } $x %y'],
    ['1e5 -1e300 fd8e12', '1e5 -1e300 fd8e12'],
    ['"a"\n\\b', '"a"\n\\b'],
  ])('is a literal in Terraform: %j', (text, expected) => {
    expect(description(text)).toBe(expected);
  });

  it('can contain an expression', () => {
    expect(description(`a \${b} ${TerraformExpression.of('var.c')} %{d}`)).toBe('a $${b} ${var.c} %%{d}');
  });

  it('is also escaped as a key', () => {
    const stack = newStack();
    new ComputeInstance(stack, 'it', { ...MACHINE, metadata: { '${a}': '${b}', aB: 'c' } });
    expect(written(stack).resource!.yandex_compute_instance!.it!.metadata).toEqual({ '$${a}': '$${b}', aB: 'c' });
  });
});

describe('TerraformExpression', () => {
  it('is written unescaped, alone and inside cdktf functions', () => {
    expect(description(TerraformExpression.of('file("${path.module}/a")'))).toBe('${file("${path.module}/a")}');
    expect(description(Fn.upper(TerraformExpression.of('var.a')))).toBe('${upper(var.a)}');
  });

  it.each(['', ' ', '${var.a}', 5])('rejects %j', (expression) => {
    expect(codesOf(() => TerraformExpression.of(expression as string))).toEqual(['KV7010']);
  });
});

describe('Terraform tokens', () => {
  it('are skipped, and everything around them is validated', () => {
    const stack = newStack();
    const id = new TerraformVariable(stack, 'id', {});
    const config = (name: string) => ({
      ...{ name, networkId: id.stringValue, zone: id.stringValue as never, v4CidrBlocks: id.listValue },
      labels: Token.asStringMap(id.value),
    });
    expect(refusals(() => new VpcSubnet(stack, 'bad', config('1')))).toEqual(['KV1206 name']);
    new VpcSubnet(stack, 'it', config('a'));
    expect(written(stack).resource!.yandex_vpc_subnet!.it).toEqual({
      ...{ name: 'a', network_id: '${var.id}', zone: '${var.id}', v4_cidr_blocks: '${var.id}', labels: '${var.id}' },
    });
  });

  it('are recognized only if they come from cdktf', () => {
    const late = CharLazy.any({ produce: () => 'a' }) as never;
    expect(refusals(() => new VpcNetwork(newStack(), 'it', { name: late }))).toEqual(['KV1203 name']);
  });

  it('can be read from resources and from data sources', () => {
    const stack = newStack();
    const { folderId } = new DataYandexClientConfig(stack, 'client');
    const machine = new ComputeInstance(stack, 'one', { ...MACHINE, folderId });
    const { macAddress } = machine.networkInterface.get(0);
    new VpcNetwork(stack, 'it', { description: `${machine.fqdn} ${macAddress}` });
    const { resource } = written(stack);
    expect(resource!.yandex_compute_instance!.one!.folder_id).toBe('${data.yandex_client_config.client.folder_id}');
    expect(resource!.yandex_vpc_network!.it!.description).toBe(
      '${yandex_compute_instance.one.fqdn} ${yandex_compute_instance.one.network_interface[0].mac_address}',
    );
  });
});

describe('the provider', () => {
  it('excludes the versions that misread security groups in JSON', () => {
    const { version } = written(newStack()).terraform!.required_providers.yandex;
    expect(version).toMatch(/^~> 0\.150, (!= 0\.\d+\.0, ){7}!= 0\.162\.0$/);
  });

  it('accepts secrets as expressions, and never shows one given as a string', () => {
    const stack = newStack();
    const given = { alias: 'other', token: 'hunter2', storageSecretKey: 'hunter3' };
    const error = errorOf(() => new YandexProvider(stack, 'other', given));
    expect(error.all.map(({ code, property }) => `${code} ${property}`)).toEqual([
      'KV1203 token',
      'KV1203 storageSecretKey',
    ]);
    expect(error.message).not.toContain('hunter');
    const token = new TerraformVariable(stack, 'token', { sensitive: true }).stringValue;
    new YandexProvider(stack, 'other', { alias: 'other', token });
    expect(written(stack).provider!.yandex[1]).toEqual({ alias: 'other', token: '${var.token}' });
  });

  it('accepts the path of a key, and not the key', () => {
    const error = errorOf(
      () => new YandexProvider(newStack(), 'other', { serviceAccountKeyFile: '{"private_key":"x"}' }),
    );
    expect(error.message).not.toContain('private_key');
    expect(error.code).toBe('KV1203');
  });

  it('has no resource arguments', () => {
    expect(refusals(() => new YandexProvider(newStack(), 'other', { dependsOn: [] } as never))).toEqual([
      'KV1201 dependsOn',
    ]);
  });
});

describe('a resource', () => {
  it('that may be recreated silently is an error, which can be acknowledged', () => {
    const stack = newStack();
    new ComputeDisk(stack, 'disk', { allowRecreate: true });
    new ComputeDisk(stack, 'other', { allowRecreate: false });
    expect(found(stack.node.root)).toEqual(['KV7008 stack/disk allowRecreate']);
    expect(acknowledged(stack.node.root, 'KV7008')).toEqual([]);
  });

  it('that is rejected is not in the tree', () => {
    const stack = newStack();
    expect(codesOf(() => new VpcNetwork(stack, 'it', { name: '1' }))).toEqual(['KV1206']);
    expect(new VpcNetwork(stack, 'it', { name: 'a' }).node.path).toBe('stack/it');
  });

  it("accepts Terraform's meta-arguments", () => {
    const stack = newStack();
    const first = new VpcNetwork(stack, 'first');
    new VpcNetwork(stack, 'second', { dependsOn: [first], lifecycle: { preventDestroy: true } });
    expect(written(stack).resource!.yandex_vpc_network!.second).toEqual({
      ...{ depends_on: ['yandex_vpc_network.first'], lifecycle: { prevent_destroy: true } },
    });
  });

  it('is not written as HCL, where it would be empty', () => {
    const stack = newStack();
    new VpcNetwork(stack, 'it');
    expect(codesOf(() => stack.toHclTerraform())).toEqual(['KV7009']);
  });
});
