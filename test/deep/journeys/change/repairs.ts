/** Repairs on a cluster with one master, where no other master has a working API or a copy of the files. */
import type { Step } from '../../../lab/describe-journey';
import { loseEtcdData, PKI } from '../../../lab/etcd';
import type { Journey } from '../../../lab/journey';
import { onCall } from '../../../lab/on-call';

const DROP_IN = '/etc/systemd/system/kubelet.service.d/99-debug.conf';

const FAULTS: readonly (readonly [title: string, host: string, damage: string, finding: string])[] = [
  [
    'an empty kubelet configuration',
    'master-0',
    ': > /var/lib/kubelet/config.yaml; systemctl restart kubelet',
    'config.yaml differs from what was delivered',
  ],
  [
    'a stray drop-in, a kernel parameter, and a disabled runtime',
    'worker-0',
    `mkdir -p $(dirname ${DROP_IN}); printf '[Service]\\nExecStart=\\nExecStart=/bin/false\\n' > ${DROP_IN}; systemctl daemon-reload
     systemctl restart kubelet; sysctl -qw net.ipv4.ip_forward=0; systemctl disable --now containerd`,
    'containerd is not running',
  ],
  ['a damaged kubelet.conf', 'worker-0', 'echo x > /etc/kubernetes/kubelet.conf', 'kubelet.conf or its key is missing'],
  [
    'other keys, and missing certificates',
    'master-0',
    `cd ${PKI}; openssl genrsa -out sa.key 2048; cp ca.key apiserver.key; rm etcd/peer.crt front-proxy-client.key
     : > ../scheduler.conf; rm ../kubelet.conf; kill $(pgrep -f '^kube-apiserver ')`,
    'sa.key differs from what was delivered',
  ],
  [
    'a deleted Node, while the controller manager waits for its lease',
    'master-0',
    `kubectl -n kube-system patch lease kube-controller-manager -p '{"spec":{"holderIdentity":"lost","leaseDurationSeconds":40}}'
     kill -KILL $(pgrep -f '^kube-controller-manager '); kubectl delete node master-0`,
    'master-0 has joined, but its Node is gone',
  ],
];

export function repairHosts(journey: Journey, step: Step): void {
  const { healthy } = onCall(journey);
  const master = journey.lab.host('master-0');

  for (const [title, host, damage, finding] of FAULTS) {
    step(`repairs ${title}`, async () => {
      await journey.lab.host(host).exec(`${damage}; true`);
      expect(await journey.run('npx kvorum status')).toMatchObject({
        code: 4,
        stdout: expect.stringContaining(finding),
      });
      await journey.runbook(`repair-host --node ${host}`);
      // Without the annotation, status may still pass: a flannel that has missed the deletion keeps its routes.
      expect(await journey.kubectl(`describe node ${host}`)).toContain('flannel.alpha.coreos.com/backend-type');
      await healthy();
    });
  }

  step('a worker that registers again gets back a label that its kubelet may not set', async () => {
    const [name, role] = ["name: 'worker-0',", 'node-role.kubernetes.io/worker'];
    const labeled = `${name} labels: { '${role}': '' },`;
    const listWorkers = async () => (await journey.kubectl(`get nodes --selector ${role} -o name`)).trim();
    journey.edit([name, labeled]);
    await journey.apply();
    await journey.kubectl('delete node worker-0');
    await journey.runbook('repair-host --node worker-0');
    expect(await listWorkers()).toBe('node/worker-0');
    await healthy();
    journey.edit([labeled, name]);
    await journey.apply();
    expect(await listWorkers()).toBe('');
  });

  step('administrators regain their access without a kubeconfig on the master', async () => {
    await master.exec('kubectl delete clusterrolebinding kubeadm:cluster-admins; rm /etc/kubernetes/*admin.conf');
    await journey.runbook('restore-admin-access');
    expect(await master.exec('kubectl get nodes > /dev/null && find /run -maxdepth 1 -name "kvorum-admin.*"')).toBe('');
    await healthy();
  });

  step('the only master starts no cluster from an empty directory, and a snapshot restores it', async () => {
    const before = await journey.identity();
    await journey.reader.type('npx kvorum backup');
    await loseEtcdData(master);
    await journey.runbook(`restore-cluster --snapshot ${journey.snapshots().at(-1)}`);
    expect(await journey.identity()).toBe(before);
    await healthy();
  });
}
