/** Three masters on stock Debian: lost etcd data, a leftover learner, and certificates that expire soon. Each test builds on the one before. */
import { join } from 'node:path';

import { EtcdVersion } from 'kvorum/etcd';
import { KubeadmRunbooks } from 'kvorum/operations';

import { CI_RELEASE } from '../../judges/kubernetes/releases';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { write } from '../../lab/files';
import { labJudges } from '../../lab/releases';
import { DebianSite, MASTERS } from '../debian-site';

jest.setTimeout(1_800_000);

const UNIT = 'kvorum-renew-certificates';
const PKI = '/etc/kubernetes/pki';
const ETCDCTL = `/proc/$(pgrep -ox etcd)/root/usr/local/bin/etcdctl --cacert ${PKI}/etcd/ca.crt --cert ${PKI}/etcd/peer.crt --key ${PKI}/etcd/peer.key`;
const READY = 'until curl -fsk -m 5 https://127.0.0.1:6443/readyz; do sleep 2; done';

describeConformance('etcd data and certificates of a kubeadm cluster', { judges: labJudges() }, () => {
  const site = new DebianSite('renewal');
  const exec = async (host: string, command: string) => (await site.lab.host(host).exec(command)).trim();
  const kubectl = (args: string) =>
    exec('m1', `kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-system ${args}`);
  const dnsNodes = async () =>
    (await kubectl("get pods -l k8s-app=kube-dns -o 'jsonpath={.items[*].spec.nodeName}'")).split(' ');
  const isGuarded = async (host: string) =>
    (await exec(host, 'pgrep -ax etcd || true')).includes('--initial-cluster-state=existing');

  /** Empties the data directory, and waits until etcd has rejected it. */
  async function loseData(host: string): Promise<void> {
    await exec(
      host,
      'systemctl stop kubelet; kill -9 $(pgrep -ox etcd); rm -r /var/lib/etcd/member; systemctl start kubelet',
    );
    const logs = 'cat /var/log/pods/kube-system_etcd-*/etcd/*.log || true';
    await until('etcd exits', async () => (await exec(host, logs)).includes('cannot fetch cluster info'));
    expect(await exec(host, 'ls /var/lib/etcd/member || true')).not.toContain('wal');
  }

  const shorten = (host: string, days: number) =>
    exec(
      host,
      `printf '%s\\n' 'apiVersion: kubeadm.k8s.io/v1beta4' 'kind: ClusterConfiguration' 'kubernetesVersion: v${CI_RELEASE}' \\
        'certificateValidityPeriod: ${days * 24}h' > /run/short.yaml
      kubeadm certs renew all --config /run/short.yaml && rm -f /var/lib/kvorum/renewal-finished`,
    );

  /** Runs the service of the timer, and returns `renewed` or what it has left for status.sh. */
  const renew = (host: string) =>
    exec(
      host,
      `systemctl start ${UNIT}; cat /var/lib/kvorum/renewal-status 2> /dev/null ||
        { openssl x509 -noout -checkend ${300 * 86_400} -in ${PKI}/apiserver.crt > /dev/null && echo renewed; }`,
    );

  beforeAll(async () => {
    site.edit({ workers: [] });
    await site.start([CI_RELEASE]);
    site.synth({ kubeadm: { phase: 'bootstrap', hardening: true } });
    await site.succeed('$out/apply.sh --accept-host-keys m1');
  });
  afterAll(() => site.stop());

  it('the only master starts no etcd cluster from an empty directory, and a snapshot restores it', async () => {
    const alone = new KubeadmRunbooks({
      ...{ name: 'alone', kubernetes: CI_RELEASE, etcd: EtcdVersion.V3_6, endpoint: 'api.lab.internal:8443' },
      masters: [{ name: 'm1', address: '10.77.0.11' }],
    });
    for (const { name, text } of alone.files()) write(join(site.folder, 'alone', name), text(), 0o755);
    const uid = () => kubectl("get namespace kube-system -o 'jsonpath={.metadata.uid}'");
    const before = await uid();
    await site.succeed('alone/back-up.sh');
    await loseData('m1');
    await site.succeed('echo alone | alone/restore-cluster.sh --snapshot .kvorum/backups/alone/*Z/etcd.db');
    expect(await uid()).toBe(before);
  });

  it('the second CoreDNS Pod waits for a second node, and is not restarted to get there', async () => {
    expect(await dnsNodes()).toEqual(['m1']);
    await site.succeed('$out/apply.sh --accept-host-keys');
    expect(new Set(await dnsNodes()).size).toBe(2);
    expect(await kubectl("get deployment coredns -o 'jsonpath={.metadata.generation}'")).toBe('1');
    await site.succeed('kvorum kubeconfig');
    await site.onHosts(`systemctl stop ${UNIT}.timer`);
  });

  it('masters renew one at a time, and then serve the new certificates', async () => {
    for (const host of MASTERS) await shorten(host, 60);
    const outcomes = await Promise.all(MASTERS.map(renew));
    const first = MASTERS[outcomes.indexOf('renewed')]!;
    expect(outcomes.filter((one) => one === `postponed ${first} is renewing its certificates`)).toHaveLength(2);
    expect((await site.run('$out/runbooks/status.sh')).stdout).toContain(`renewal is postponed: ${first} is renewing`);
    const served = `openssl s_client -connect 127.0.0.1:6443 < /dev/null 2> /dev/null | openssl x509 -noout -serial`;
    expect(await exec(first, served)).toBe(await exec(first, `openssl x509 -noout -serial -in ${PKI}/apiserver.crt`));
  });

  it('a renewal that loses its power finishes after the boot', async () => {
    await shorten('m2', 60);
    await kubectl('wait pods -l tier=control-plane --for=condition=Ready --timeout=300s');
    await exec(
      'm2',
      `systemctl start --no-block ${UNIT}; until [ -e /etc/kubernetes/stopped/etcd.yaml ]; do sleep 0.1; done`,
    );
    await site.lab.host('m2').powerOff();
    await site.lab.host('m2').powerOn();
    await site.lab.ssh.waitForLogin(site.lab.host('m2'));
    await exec('m2', `${READY}; systemctl stop ${UNIT}.timer`);
    await until('m2 has finished', async () => (await renew('m2')) === 'renewed');
  });

  it('an upgrade keeps the flag, and remove-etcd-member.sh removes a learner', async () => {
    await exec('m3', `kubeadm upgrade node phase control-plane --patches /etc/kvorum/patches && ${READY}`);
    expect(await Promise.all(MASTERS.map(isGuarded))).toEqual([true, true, true]);
    const added = await exec(
      'm1',
      `until ${ETCDCTL} member add x --learner --peer-urls https://10.77.0.19:2380; do sleep 2; done`,
    );
    const id = /Member +(\w+) added/.exec(added)![1]!;
    await site.succeed(`echo ${id} | $out/runbooks/remove-etcd-member.sh --id ${id}`);
    expect(await exec('m1', `${ETCDCTL} member list`)).not.toContain(id);
  });

  it('the first master starts no second cluster, and the others wait for it until the last 14 days', async () => {
    await exec('m2', `${ETCDCTL} member remove $(${ETCDCTL} member list | awk -F ', ' '$3 == "m1" { print $1 }')`);
    await loseData('m1');
    await shorten('m3', 60);
    expect(await renew('m3')).toBe('postponed the API server of m1 is not ready');
    await shorten('m3', 10);
    expect(await renew('m3')).toBe('renewed');
  });
});
