/** Faults that keep nodes from joining, from starting Pods, or from carrying their traffic. They need only a master and a worker. */
import type { Step } from '../../../lab/describe-journey';
import type { Journey } from '../../../lab/journey';
import { onCall } from '../../../lab/on-call';

const BINDINGS = ['kubelet-bootstrap', 'node-autoapprove-bootstrap', 'node-autoapprove-certificate-rotation']
  .map((name) => `kubeadm:${name}`)
  .join(' ');

/** containerd knows an image by its tag, its digest and its ID. */
const LOSE_PAUSE_IMAGE = `set -e
  iptables -I OUTPUT -p tcp --dport 5000 -j REJECT
  ctr -n k8s.io images list | awk '{ digest[$1] = $3 } $1 ~ "/pause:" { pause = $3 } END { for (name in digest) if (digest[name] == pause) print name }' |
    xargs ctr -n k8s.io images remove`;

const DROP_FORWARDING = `set -e
  apt-get update && apt-get install --yes nftables
  nft add table inet filter
  nft 'add chain inet filter forward { type filter hook forward priority 0; policy drop; }'`;

/** The bridge plugin only minds an address that comes before its own. */
const ADD_BRIDGE_ADDRESS = `set -e
  . /run/flannel/subnet.env
  ip address add 10.244.77.1/24 dev cni0
  ip address del $FLANNEL_SUBNET dev cni0
  ip address add $FLANNEL_SUBNET dev cni0`;

export function breakNodes(journey: Journey, step: Step): void {
  const { status, firstFinding, healthy, repair } = onCall(journey);
  const worker = journey.lab.host('worker-0');
  const ON_WORKER = '--field-selector=spec.nodeName=worker-0';
  const replacePod = () => journey.kubectl(`delete pods -l app=echo ${ON_WORKER}`);
  const waitForPod = () => journey.kubectl('rollout status daemonset/echo --timeout=3m');

  step('restores the rights of new and running kubelets', async () => {
    const describeBindings = () =>
      journey.kubectl(`get clusterrolebindings ${BINDINGS} -o 'jsonpath={..roleRef}{..subjects}'`);
    const ofKubeadm = await describeBindings();
    await journey.kubectl(`delete clusterrolebindings ${BINDINGS}`);
    await journey.reader.type(await firstFinding(/^! no node can join.*?: (kubectl .*)/));
    await journey.reader.type(await firstFinding(/^! kubelets cannot renew.*?: (kubectl .*)/));
    expect(await describeBindings()).toBe(ofKubeadm);
  });

  step('names a pause image that cannot be pulled, and deletes no running Pod', async () => {
    const listNetworkPods = () => journey.kubectl(`get pods -A ${ON_WORKER},spec.hostNetwork=true -o name`);
    const running = await listNetworkPods();
    await worker.exec(LOSE_PAUSE_IMAGE);
    await replacePod();
    const command = await firstFinding(
      /^! worker-0: it cannot pull the image \S+\/pause:\S+ from 10.0.0.1:5000, .*connection refused\. .*not intended: (ssh .*)\. If they/,
    );
    expect((await status()).lines.join('\n')).not.toMatch(/delete pods|restore-addon/);
    await journey.reader.type(command);
    await waitForPod();
    expect(await listNetworkPods()).toBe(running);
  });

  step("moves the kubelet's damaged checkpoint away", async () => {
    await worker.exec(`echo '{"checksum":1}' > /var/lib/kubelet/cpu_manager_state; systemctl restart kubelet`);
    await repair(/^! worker-0: the kubelet is not running: .*Move that file away: (ssh .*)/);
  });

  step('names the chain whose policy drops Pod traffic', async () => {
    await worker.exec(DROP_FORWARDING);
    await journey.reader.type(
      await firstFinding(/^! worker-0: .*the chain forward of the nftables table inet filter .*with: (ssh .*)/),
    );
    // The policy is still drop.
    await healthy();
    await worker.exec('nft delete table inet filter');
  });

  step('removes a second address from the bridge, and checks the finding again', async () => {
    await worker.exec(ADD_BRIDGE_ADDRESS);
    await replacePod();
    const args = await firstFinding(/^! worker-0: .*cni0 has 10.244.77.1\/24.*: npx kvorum run (repair-host .*)/);
    expect(await journey.runbook(args)).toContain('status no longer finds bridge-address-stale@worker-0');
    await waitForPod();
    await healthy();
  });
}
