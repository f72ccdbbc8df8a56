import { readFileSync } from 'node:fs';

import { EtcdVersion } from 'kvorum/etcd';
import { ClusterShape, Operation, runbooksOf } from 'kvorum/operations';

import { etcdJudges } from '../../judges/etcd/etcd';
import { EtcdHosts, HOSTS } from '../../judges/etcd/etcd-hosts';
import { EtcdMasters, MASTERS } from '../../judges/etcd/etcd-masters';
import { apiServerJudges } from '../../judges/kubernetes/apiserver';
import { describeConformance } from '../../judges/shared';
import { expectWhole, givingUpOn, repeatedSteps, scriptOf } from './runbooks-on-etcd';

const OLD = HOSTS.slice(0, 3);
const NEW = [...HOSTS.slice(0, 2), HOSTS[3]!];
const urlsOf = (members: typeof HOSTS): readonly string[] => members.map(({ address }) => `https://${address}:2379`);

/** The masters as runbooks know them, with the members that their API servers use. */
const mastersWith = (members: typeof HOSTS): ClusterShape =>
  ClusterShape.kubeadm({
    ...{ name: 'users', kubernetes: '1.34', etcd: EtcdVersion.V3_6, endpoint: 'api.example.org:8443' },
    ...{ masters: MASTERS, externalEtcd: urlsOf(members) },
  });

describeConformance('API servers with an external etcd', { judges: [...apiServerJudges, ...etcdJudges] }, () => {
  let hosts: EtcdHosts;
  let masters: EtcdMasters;
  beforeAll(async () => {
    hosts = await EtcdHosts.start('3.6', 3);
    masters = await EtcdMasters.start(hosts, urlsOf(OLD));
  });
  afterAll(() => hosts.stop());

  /** Its lines in the journal, each with the time. */
  const journalOf = (path: string): string => readFileSync(path.replace(/sh$/, 'journal'), 'utf8');
  /** When a step began or was done, as the journal says it. */
  const timeOf = (path: string, event: string): string =>
    new RegExp(`^(\\S+) ${event}$`, 'm').exec(journalOf(path))?.[1] ?? `no ${event}`;

  test('a member is replaced while both runbooks wait for each other, and no request fails', async () => {
    await hosts.etcdctl('etcd-1', 'put', 'kept', 'there');
    await hosts.install('etcd-4');
    await hosts.boot('etcd-4');
    const members = hosts.write('scale-masters', scriptOf(Operation.scaleMasters({ to: NEW }), hosts.shape(3)));
    const change = Operation.changeEtcdServers({ to: urlsOf(NEW) });
    const servers = hosts.write('change-etcd-servers', scriptOf(change, mastersWith(OLD)));
    const stopWriter = masters.startWriter();
    // The one waits until the new member serves, the other until nobody uses the old one.
    const first = `begins learn-${MASTERS[0]!.name}`;
    const changed = hosts.operateWithKills(servers, [], '', first).then(() => hosts.operate(servers));
    const [scaled, { code, stdout, stderr }] = await Promise.all([hosts.operate(members), changed]);
    const { sent, failed, pause } = await stopWriter();
    expect([scaled.code, scaled.stdout + scaled.stderr]).toEqual([0, expect.stringContaining('ok ')]);
    expect([code, stdout + stderr]).toEqual([0, expect.stringContaining('ok ')]);
    process.stdout.write(`exchange of a member: ${failed} of ${sent} requests failed, longest pause ${pause} ms\n`);
    expect(failed).toBe(0);
    await expectWhole(hosts, ['etcd-1', 'etcd-2', 'etcd-4']);
    const list = urlsOf(NEW).join();
    for (const { name } of MASTERS) expect(await masters.serversOf(name)).toBe(`etcd-servers=${list}`);
    const words = "get configmap kubeadm-config -n kube-system -o 'jsonpath={.data.ClusterConfiguration}'";
    const config = await masters.kubectl(MASTERS[0]!.name, words);
    expect(config.match(/- https:.*/g)).toEqual(urlsOf(NEW).map((url) => `- ${url}`));
    expect(timeOf(members, 'done promote-etcd-4') <= timeOf(servers, first)).toBe(true);
    expect(timeOf(members, 'begins remove-etcd-3') >= timeOf(servers, `begins use-${MASTERS[1]!.name}`)).toBe(true);
    for (const path of [members, servers]) {
      const again = await hosts.operate(path);
      expect([again.code, repeatedSteps(again.stdout)]).toEqual([0, []]);
    }
  });

  test('status.sh reports an API server that uses other members than planned', async () => {
    const said = async (members: typeof HOSTS): Promise<readonly string[]> => {
      const { stdout } = await hosts.operate(hosts.write('status', runbooksOf(mastersWith(members))[0]!.text()));
      return stdout.match(/^! .*other etcd members.*/gm) ?? [];
    };
    expect(await said(NEW)).toEqual([]);
    expect(await said(OLD)).toEqual([expect.stringMatching(/^! etcd-7, etcd-8: the API server uses /)]);
  });

  test('an unrelated etcd cluster is never used', async () => {
    await hosts.install('etcd-9', ['etcd-9']);
    await hosts.boot('etcd-9');
    await hosts.healthy(['etcd-9']);
    const to = urlsOf([...NEW, HOSTS[8]!]);
    const why = 'belongs to another etcd';
    const script = givingUpOn(why, scriptOf(Operation.changeEtcdServers({ to }), mastersWith(NEW)));
    const { code, stderr } = await hosts.operate(hosts.write('wrong', script));
    expect([code, stderr]).toEqual([10, expect.stringContaining(why)]);
  });
});
