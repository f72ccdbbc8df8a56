import { TRIED_VERSIONS, etcdJudges } from '../../judges/etcd/etcd';
import { describeConformance } from '../../judges/shared';
import { externalClusters } from './external-etcd';

/** A machine has one IPv6 address on loopback, and one name: a member each. */
describeConformance('an external etcd', { judges: etcdJudges }, () => {
  const make = externalClusters();

  it.each(
    TRIED_VERSIONS.flatMap((version) => [
      [version, { address: '::1' }] as const,
      [version, { address: 'localhost', listenAddress: '127.0.0.1' }] as const,
      [version, { address: 'localhost' }] as const,
    ]),
  )('%s serves at %j', async (version, member) => {
    const cluster = await make(version, 1, 'systemd', { members: [{ name: 'etcd-0', ...member }] });
    await cluster.certify();
    await cluster.start();
    expect(await cluster.etcdctl(['put', 'a', 'b'])).toMatchObject({ code: 0 });
    const { stdout } = await cluster.etcdctl(['member', 'list']);
    expect(stdout).toContain(cluster.external.members[0]!.peerUrl);
  });
});
