/** A cluster without `hardening` is created, although its hosts have problems at first and `kvorum apply` is killed. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { until } from '../../../judges/run';
import type { Step } from '../../../lab/describe-journey';
import { NODES } from '../../../lab/journey';
import type { Journey } from '../../../lab/journey';
import { randomNumbers } from '../../../support/seed';

export const LIST_TOKENS = '-n kube-system get secrets --field-selector type=bootstrap.kubernetes.io/token -o name';
const APPLY = 'npx kvorum apply --yes --accept-host-keys';
const INSTALLER = 'kvorum.out/prod/apply.sh --create-cluster';

export function createCluster(journey: Journey, step: Step): void {
  const { lab } = journey;
  const [first, second, third, worker] = NODES.map((name) => lab.host(name));

  async function expectFailure(command: string, message: string | RegExp, stream = 'stderr'): Promise<void> {
    const outcome = await journey.run(command);
    expect(outcome[stream]).toMatch(message);
    expect(outcome.code).toBe(1);
  }

  step('shows the keys of new hosts, and trusts them only on request', async () => {
    lab.ssh.useStockSettings();
    await journey.boot(...NODES);
    await journey.init();
    journey.useMirrors();
    journey.addProps('hardening: false');
    await journey.reader.type('npm run synth');
    const [, fingerprint] = (await third.exec('ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub')).split(' ');
    await expectFailure(`${INSTALLER} --check`, `master-2 10.0.0.12 ssh-ed25519 ${fingerprint}`, 'stdout');
    expect(await journey.reader.type(`${INSTALLER} --check --accept-host-keys`)).toContain(`join: ${NODES.join(' ')}`);
  });

  step('stops at a host key that has changed', async () => {
    const known = readFileSync(lab.ssh.knownHosts, 'utf8');
    writeFileSync(lab.ssh.knownHosts, `10.0.0.11 ${await first.exec('cat /etc/ssh/ssh_host_ed25519_key.pub')}`);
    await expectFailure(APPLY, 'run: ssh-keygen -R 10.0.0.11');
    writeFileSync(lab.ssh.knownHosts, known);
  });

  step('reports the problems of all hosts before it changes anything', async () => {
    await third.exec('mkdir -p /var/lib/etcd/member');
    await worker.exec('systemd-run --quiet --unit=listener socat TCP-LISTEN:10250,fork /dev/null');
    await worker.exec('until ss -Hlnt | grep -q :10250; do sleep 0.1; done');
    const problems = /master-2: .*\/lib\/etcd\/member[^]*worker-0: port 10250 is in use[^]*cannot create the cluster/;
    await expectFailure(INSTALLER, problems);
    await third.exec('rm -r /var/lib/etcd');
    await worker.exec('systemctl stop listener');
    expect((await lab.execOn(NODES, 'ls -d /etc/kvorum /usr/bin/containerd || true')).join('')).toBe('');
  });

  step('creates nothing unless it is asked to', async () => {
    await expectFailure('kvorum.out/prod/apply.sh', '--create-cluster');
    expect(await first.exec('ls /var/lib/kvorum/begun-* || true')).toBe('');
  });

  step('does not install a binary with another checksum', async () => {
    const amd64 = { kubeadm: 'a'.repeat(64), kubelet: 'b'.repeat(64), kubectl: 'c'.repeat(64) };
    const pinned = `.release({ amd64: ${JSON.stringify(amd64)},`;
    journey.edit(['.release({', pinned]);
    const install =
      'npm run synth && ssh ops@worker-0 sudo bash -s install < kvorum.out/prod/hosts/worker-0/install.sh';
    await expectFailure(install, `kubeadm does not have the checksum sha256-${amd64.kubeadm}`);
    journey.edit([pinned, '.release({']);
    expect(await worker.exec('ls /usr/local/bin')).toBe('');
  });

  step('creates the cluster, although apply is killed in dpkg, in the init and in a join', async () => {
    const random = randomNumbers();
    const killAfter = (file: string) => journey.killWhen(`[ -e ${file} ] && sleep ${random(200) / 10}`, APPLY);
    await journey.killWhen(`pgrep --ns ${first.pid} --nslist pid -x dpkg`, APPLY);
    await first.exec('pkill -KILL -x "dpkg|apt-get" || true');
    await killAfter(join(first.disk, 'var/lib/kvorum/begun-init'));
    // The host continues without the command.
    await until('master-0 has a cluster', () => existsSync(join(first.disk, 'var/lib/kvorum/member')));
    await journey.keepingTheApiUp(async () => {
      await killAfter(join(second.disk, 'var/lib/kvorum/begun-join'));
      expect(existsSync(join(journey.reader.project, 'kvorum.lock.json'))).toBe(false);
      await journey.install();
    });
    await journey.expectWorking();
  });

  step('has its DNS Pods on two nodes without a restart, because the second Pod waits for a second node', async () => {
    const inSystem = (args: string) => journey.kubectl(`-n kube-system ${args}`);
    const dnsNodes = async () =>
      (await inSystem("get pods -l k8s-app=kube-dns -o 'jsonpath={.items[*].spec.nodeName}'")).split(' ');
    expect(new Set(await dnsNodes()).size).toBe(2);
    expect(await inSystem("get deployment coredns -o 'jsonpath={.metadata.generation}'")).toBe('1');

    const others = NODES.slice(1).join(' ');
    await journey.kubectl(`cordon ${others}`);
    await inSystem('delete pods -l k8s-app=kube-dns');
    await inSystem("wait deployment/coredns '--for=jsonpath={.status.availableReplicas}=1' --timeout=2m");
    expect(await dnsNodes()).toEqual(['master-0']);
    await journey.kubectl(`uncordon ${others}`);
    await journey.waitForDnsPods();
  });

  step('leaves no token and no way to create a second cluster, and holds back its packages', async () => {
    expect(await journey.kubectl(LIST_TOKENS)).toBe('');
    expect(await first.exec('ls /etc/kvorum /etc/systemd/system/kvorum-join.service.d')).not.toMatch(/init|create/);
    const held = await first.exec('unattended-upgrade --dry-run --debug 2>&1 | grep "Initial blacklist"');
    expect(held).toContain('containerd$ runc$ haproxy$ keepalived$');
  });

  step('adopts the cluster if the lock is lost, and writes a kubeconfig with the address of --server', async () => {
    const server = 'https://10.0.0.11:6443';
    await journey.reader.type(`rm kvorum.lock.json\nmv $KUBECONFIG ~/saved.conf`);
    await journey.reader.type(`env -u KUBECONFIG ${APPLY} --adopt --server ${server}`);
    await journey.reader.type(`grep 'server: ${server}' $KUBECONFIG\nmv ~/saved.conf $KUBECONFIG`);
  });
}
