/** Where runbooks find the programs of etcd. The hosts are those of the test. */
import { EtcdVersion } from 'kvorum/etcd';
import { ClusterShape, Operation } from 'kvorum/operations';

import { planOf } from '../plan-of';
import { hosts, kubeadmShape } from '../shapes';
import { StubHosts } from './stub-hosts';

const UNTIL_TOOLS = ['--until', 'tools'];
const FOUND = 'var/lib/kvorum/bin/etcdutl';
let world: StubHosts;
beforeEach(() => (world = new StubHosts(hosts(3))));
afterEach(() => world.end());

const backUp = planOf(Operation.backUp(), kubeadmShape(3)).script();
const inImage = (image: string, version: string): void =>
  world.keep(
    `disks/10.0.0.1/var/lib/containerd/snapshots/${image}/fs/usr/local/bin/etcdutl`,
    `#!/bin/sh\necho etcdutl version: ${version}\n`,
    0o755,
  );

test('the tools are taken from the image if the container is gone', async () => {
  world.remove('programs/etcdutl');
  inImage('1', '3.5.21');
  inImage('2', '3.6.4');
  inImage('3', '3.7.0');
  expect(await world.run(backUp, UNTIL_TOOLS)).toMatchObject({ code: 0 });
  expect(world.read('10.0.0.1', FOUND)).toContain('3.6.4');
});

test('a tool from an earlier etcd version is replaced', async () => {
  world.keep(`disks/10.0.0.1/${FOUND}`, '#!/bin/sh\necho etcdutl version: 3.5.21\n', 0o755);
  expect(await world.run(backUp, UNTIL_TOOLS)).toMatchObject({ code: 0 });
  expect(world.read('10.0.0.1', FOUND)).toBeUndefined();
});

test('a manually installed tool is kept while another one is looked up', async () => {
  const text = '#!/bin/sh\necho etcdutl version: 3.6.9\n';
  world.keep(`disks/10.0.0.1/${FOUND}`, text, 0o755);
  world.keep('disks/10.0.0.1/var/lib/kvorum/bin/etcdctl', '#!/bin/sh\necho etcdctl version: 3.5.21\n', 0o755);
  expect(await world.run(backUp, UNTIL_TOOLS)).toMatchObject({ code: 0 });
  expect(world.read('10.0.0.1', FOUND)).toBe(text);
});

test('if a tool cannot be found, the message names it', async () => {
  world.remove('programs/etcdutl');
  inImage('1', '3.5.21');
  const stderr = expect.stringContaining('etcdutl is missing. Copy it from etcd 3.6 to') as string;
  expect(await world.run(backUp, UNTIL_TOOLS)).toMatchObject({ code: 10, stderr });
});

describe('etcdctl 3.5', () => {
  const shape = ClusterShape.kubeadm({
    ...{ name: 'prod', kubernetes: '1.33', etcd: EtcdVersion.V3_5, endpoint: 'api.example.org:6443' },
    masters: hosts(3),
  });

  test('is used to restore if the image has no etcdutl', async () => {
    world.remove('programs/etcdutl');
    world.override(
      'etcdctl',
      `version) echo 'etcdctl version: 3.5.21' ;; 'snapshot restore '*) exec "$STUBS/etcdutl" "$@" ;;`,
    );
    expect(await world.run(planOf(Operation.backUp(), shape).script())).toMatchObject({ code: 0, stderr: '' });
    expect(world.read('10.0.0.1', FOUND)).toContain('exec etcdctl');
  });
});
