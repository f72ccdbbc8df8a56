/** The cloud lab itself, without Kubernetes: its network, and the life of a machine and its disk. Each test continues the one before. */
import { existsSync, readFileSync } from 'node:fs';

import { FAKE_CLOUD_JUDGES } from '../../judges/fake-cloud/account';
import { must, until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { CloudLab } from '../../lab/cloud/lab';
import { OPERATOR_ADDRESS } from '../../lab/cloud/network';
import { nameForSuite } from '../../lab/lab';
import { labJudges } from '../../lab/releases';
import { SavedDisks } from '../../lab/saved-disks';
import { inSequence } from '../../support/steps';

jest.setTimeout(900_000);

const DISK = '/dev/disk/by-id/virtio-data';
const PARTITION = '/dev/disk/by-partlabel/data';
// In a container, systemd ignores the devices in /etc/fstab.
const MOUNT_UNIT = `[Mount]\nWhat=${PARTITION}\nWhere=/srv\n[Install]\nWantedBy=local-fs.target\n`;
const GIGABYTE = 2 ** 30;
const LIMIT = 60_000;

describeConformance('the cloud lab', { judges: [...labJudges(), ...FAKE_CLOUD_JUDGES, 'rsync'], root: true }, () => {
  const lab = new CloudLab(nameForSuite('cloud-lab'));
  const { cloud } = lab;
  const saved = new SavedDisks(lab);
  const step = inSequence();
  const ids = { near: '', far: '', group: '', disk: '' };
  const front = lab.host('front');
  const publicAddress = () => cloud.world.instance('front').publicAddress!;
  const overSsh = async (command: string) => (await lab.run(`ssh ${publicAddress()} ${command}`)).stdout;
  const waitForSsh = () => until('front accepts a login', async () => (await overSsh('hostname')) === 'front\n', LIMIT);
  const listLoopDevices = async () =>
    (await must('losetup', ['--list'])).split('\n').filter((line) => line.includes(`${lab.folder}/`));

  async function createInstance(name: string, subnetId: string, address: string, isFront = false): Promise<void> {
    const key = readFileSync(lab.ssh.publicKey, 'utf8').trim();
    const userData = `#cloud-config\n${JSON.stringify({ users: [{ name: 'ops', ssh_authorized_keys: [key] }] })}`;
    const primaryV4AddressSpec = { address, ...(isFront && { oneToOneNatSpec: {} }) };
    await cloud.call('Instance', 'Create', {
      ...{ name, hostname: name, resourcesSpec: { cores: '2' }, metadata: { 'user-data': userData } },
      zoneId: cloud.world.find('Subnet', subnetId).zoneId,
      bootDiskSpec: { autoDelete: true, diskSpec: {} },
      secondaryDiskSpecs: isFront ? [{ deviceName: 'data', diskId: ids.disk }] : [],
      networkInterfaceSpecs: [{ subnetId, securityGroupIds: [ids.group], primaryV4AddressSpec }],
    });
  }

  async function allow(port: number, source: object): Promise<void> {
    const ports = { fromPort: `${port}`, toPort: `${port}` };
    const additionRuleSpecs = [{ direction: 'INGRESS', protocolName: 'TCP', ports, ...source }];
    await cloud.call('SecurityGroup', 'UpdateRules', { securityGroupId: ids.group, additionRuleSpecs });
  }

  async function canConnect(from: string, address: string, port: number): Promise<boolean> {
    const command = `timeout 2 bash -c ': < /dev/tcp/${address}/${port}' && echo open; true`;
    return (await lab.host(from).exec(command)) === 'open\n';
  }

  beforeAll(() => lab.up([]));
  afterAll(async () => {
    await lab.down();
    await saved.remove();
  });

  step('boots machines from their user data', async () => {
    const networkId = await cloud.call('Network', 'Create', {});
    ids.near = await cloud.call('Subnet', 'Create', { networkId, zoneId: 'near', v4CidrBlocks: ['10.0.0.0/18'] });
    ids.far = await cloud.call('Subnet', 'Create', { networkId, zoneId: 'far', v4CidrBlocks: ['10.0.128.0/18'] });
    ids.group = await cloud.call('SecurityGroup', 'Create', { networkId });
    ids.disk = await cloud.call('Disk', 'Create', { name: 'data', zoneId: 'near', size: `${GIGABYTE}` });
    await allow(22, { cidrBlocks: { v4CidrBlocks: [`${OPERATOR_ADDRESS}/32`] } });
    await createInstance('front', ids.near, '10.0.0.10', true);
    await createInstance('near', ids.near, '10.0.0.11');
    await createInstance('far', ids.far, '10.0.128.10');
    await waitForSsh();
    await lab.execOn(['front', 'near', 'far'], 'cloud-init status --wait; systemctl is-active ssh');
  });

  step(
    'lets the operator reach only public addresses, from the networks and on the ports that are allowed',
    async () => {
      expect(await lab.connect('10.0.0.10', 22)).toBe('no answer');
      expect(await lab.connect(publicAddress(), 23)).toBe('no answer');
      await lab.network.moveOperator('192.0.2.200');
      expect(await lab.connect(publicAddress(), 22)).toBe('no answer');
      await lab.network.moveOperator(OPERATOR_ADDRESS);
      expect(await lab.connect(publicAddress(), 22)).toBe('open');
    },
  );

  step('applies the security groups between machines, within a subnet and across subnets', async () => {
    const reach = () => Promise.all(['10.0.0.11', '10.0.128.10'].map((address) => canConnect('front', address, 22)));
    expect(await reach()).toEqual([false, false]);
    await allow(22, { predefinedTarget: 'self_security_group' });
    expect(await reach()).toEqual([true, true]);
  });

  step('lets only machines with a public address or a NAT gateway reach the servers', async () => {
    const reach = () => Promise.all(['front', 'near', 'far'].map((name) => canConnect(name, lab.network.gateway, 80)));
    expect(await reach()).toEqual([true, false, false]);
    const gatewayId = await cloud.call('Gateway', 'Create', {});
    const routeTableId = await cloud.call('RouteTable', 'Create', { staticRoutes: [{ gatewayId }] });
    await cloud.call('Subnet', 'Update', { subnetId: ids.far, updateMask: 'routeTableId', routeTableId });
    expect(await reach()).toEqual([true, false, true]);
  });

  step('balances connections among the targets that pass their health check', async () => {
    const targets = ['near', 'far'].map((name) => {
      const { privateAddress: address, subnetId } = cloud.world.instance(name);
      return { address, subnetId };
    });
    const targetGroupId = await cloud.call('TargetGroup', 'Create', { targets });
    const id = await cloud.call('NetworkLoadBalancer', 'Create', {
      type: 'EXTERNAL',
      listenerSpecs: [{ port: '2222', targetPort: '22', externalAddressSpec: {} }],
      attachedTargetGroups: [{ targetGroupId, healthChecks: [{ tcpOptions: { port: '22' } }] }],
    });
    const { address } = cloud.world.find('NetworkLoadBalancer', id).listeners[0];
    const login = `ssh -o ConnectTimeout=3 -o UserKnownHostsFile=/dev/null -p 2222 ${address} hostname || echo failed`;
    const waitForAnswers = (expected: string) => {
      const answers = async () => (await lab.run(`for _ in 1 2; do ${login}; done | sort | xargs`)).stdout.trim();
      return until(`the answers are "${expected}"`, async () => (await answers()) === expected, LIMIT);
    };
    expect(await lab.connect(address, 2222)).toBe('no answer');
    await allow(22, { predefinedTarget: 'loadbalancer_healthchecks' });
    await waitForAnswers('far near');
    await lab.loseHosts(['near']);
    await waitForAnswers('far far');
  });

  step('lists a dead machine as running, and does not revive it', async () => {
    expect(cloud.world.instance('near').status).toBe('RUNNING');
    await cloud.stopInstance('near');
    await cloud.startInstance('near');
    expect(lab.hosts.map(({ name }) => name)).toEqual(['far', 'front']);
  });

  step('rejects a fifth running machine', async () => {
    await createInstance('fourth', ids.far, '10.0.128.11');
    await expect(createInstance('fifth', ids.far, '10.0.128.12')).rejects.toThrow('runningMachines exceeded');
    for (const name of ['fourth', 'near', 'far']) await cloud.deleteInstance(name);
    expect(lab.hosts.map(({ name }) => name)).toEqual(['front']);
  });

  step('shows a machine only its own disk, which grows while it is mounted', async () => {
    expect(await front.exec('find /dev -type b')).toBe(await front.exec(`realpath ${DISK}`));
    await front.exec(`set -e; apt-get update; apt-get install --yes xfsprogs cloud-guest-utils
      printf 'label: gpt\\nname=data\\n' | sfdisk ${DISK}; udevadm settle; mkfs.xfs ${PARTITION}
      printf '${MOUNT_UNIT}' > /etc/systemd/system/srv.mount; systemctl enable --now srv.mount; echo precious > /srv/file`);
    await cloud.resizeDisk('data', 3);
    await front.exec(`growpart $(realpath ${DISK}) 1 && xfs_growfs /srv`);
    expect(Number(await front.exec('df --block-size=1 --output=size /srv | tail -1'))).toBeGreaterThan(2 * GIGABYTE);
  });

  step('shuts a machine down cleanly, and starts it with another address and its disk', async () => {
    const old = publicAddress();
    await front.exec("systemd-run --remain-after-exit --property='ExecStop=touch /root/stopped' true");
    await cloud.stopInstance('front');
    expect([front.pid, existsSync(`${front.disk}/root/stopped`)]).toEqual([undefined, true]);
    await cloud.startInstance('front');
    await waitForSsh();
    expect(await lab.connect(old, 22)).toBe('no answer');
    expect(await overSsh('cat /srv/file')).toBe('precious\n');
  });

  step('continues from saved disks', async () => {
    await front.exec('echo saved > /srv/file');
    await saved.save('a step');
    await front.exec('echo later > /srv/file');
    await lab.up([]);
    await saved.boot();
    await waitForSsh();
    expect(await overSsh('cat /srv/file')).toBe('saved\n');
  });

  step('gives a new machine new host keys, and the kept disk unmounted', async () => {
    const readKey = () => front.exec('cat /etc/ssh/ssh_host_ed25519_key.pub');
    const oldKey = await readKey();
    await cloud.deleteInstance('front');
    await createInstance('front', ids.near, '10.0.0.10', true);
    await waitForSsh();
    expect(await readKey()).not.toBe(oldKey);
    expect(await front.exec(`ls /srv; mount ${PARTITION} /srv; cat /srv/file`)).toBe('saved\n');
  });

  step('is removed by a run that knows only its name, as after a killed run', async () => {
    expect(await listLoopDevices()).toHaveLength(1);
    await new CloudLab(lab.name).down();
    expect(await listLoopDevices()).toEqual([]);
    expect(await must('ip', ['netns'])).not.toContain(lab.network.namespace);
    expect(existsSync(`/etc/netns/${lab.network.operatorNamespace}`)).toBe(false);
  });
});
