/** The settings of etcd, the kubelet, kube-proxy and CoreDNS, and the metrics of the control plane. */
import { until } from '../../../judges/run';
import type { Step } from '../../../lab/describe-journey';
import type { Journey } from '../../../lab/journey';
import { onCall } from '../../../lab/on-call';

const QUOTA = 8 * 2 ** 30;
const KUBELET_FLAGS = '/var/lib/kubelet/kubeadm-flags.env';
const SETTINGS = `exposeMetrics: true,
      extraArgs: { etcd: { 'quota-backend-bytes': '${QUOTA}' }, kubelet: { 'max-pods': '70' } },
      kubeProxy: { nodePortAddresses: ['10.0.0.0/24'] },
      coreDns: { stubDomains: { 'corp.example.org': ['10.0.0.53'] } }`;

/** Checks that a worker can scrape these masters, and that the cluster has the other settings. */
export async function expectSettings(journey: Journey, masters: readonly string[]): Promise<void> {
  const { lab } = journey;
  const token = (await journey.kubectl('create token scraper')).trim();
  const scrape = (url: string) =>
    lab
      .host('worker-0')
      .exec(`curl --silent --fail --insecure --header 'Authorization: Bearer ${token}' ${url}/metrics`);
  for (const host of masters.map((name) => lab.host(name))) {
    const { address } = host;
    const quota = /^etcd_server_quota_backend_bytes (.+)/m.exec(await scrape(`http://${address}:2381`))?.[1];
    expect(Number(quota)).toBe(QUOTA);
    expect(await scrape(`https://${address}:10257`)).toMatch(
      /^leader_election_master_status.*kube-controller-manager/m,
    );
    expect(await scrape(`https://${address}:10259`)).toMatch(/^scheduler_pending_pods/m);
    expect(await scrape(`http://${address}:10249`)).toMatch(/^kubeproxy_sync_proxy_rules/m);
    const listeners = await host.exec("ss -Hltn | awk '$4 ~ /:(2381|1025[79])$/ { print $4 }' | sort");
    expect(listeners.trim().split('\n')).toEqual([
      ...[10257, 10259, 2381].map((port) => `${address}:${port}`),
      '127.0.0.1:2381',
    ]);
  }
  expect(new Set(await journey.ofNodes('status.capacity.pods'))).toEqual(new Set(['70']));
  expect(await lab.host('worker-0').exec('curl --silent http://127.0.0.1:10249/configz')).toContain('10.0.0.0/24');
  const corefile = await journey.kubectl("-n kube-system get configmap coredns -o 'jsonpath={.data.Corefile}'");
  expect(corefile).toMatch(/^corp\.example\.org:53 \{[^}]*forward \. 10\.0\.0\.53\n/m);
}

export function changeSettings(journey: Journey, step: Step): void {
  step("raises etcd's quota, opens the metrics, and configures the kubelets and the add-ons in one run", async () => {
    await journey.kubectl('create serviceaccount scraper');
    await journey.kubectl(
      'create clusterrolebinding scraper --clusterrole=system:monitoring --serviceaccount=default:scraper',
    );
    journey.addProps(SETTINGS);
    await journey.reader.type("npx kvorum apply --yes\ngit commit -am 'Change the settings'");
    await expectSettings(journey, ['master-0']);
    await journey.expectWorking(['master-0', 'worker-0']);
  });

  step('reports manual edits of those settings, and repairs them', async () => {
    const { status, firstFinding, repair } = onCall(journey);
    const editConfigMap = (name: string, expression: string) =>
      journey.kubectl(`-n kube-system get configmap ${name} -o yaml | sed '${expression}' | kubectl replace -f -`);
    expect((await status()).lines).toEqual([]);

    const worker = journey.lab.host('worker-0');
    const setMaxPods = (count: number) =>
      worker.exec(`sed -i 's/max-pods=[0-9]*/max-pods=${count}/' ${KUBELET_FLAGS} && systemctl restart kubelet`);
    await setMaxPods(71);
    await firstFinding(/^! worker-0: \S+kubeadm-flags\.env differs from what was delivered/);
    expect((await status()).lines[1]).toContain('the kubelet differs from the accepted program in: --max-pods.');
    await setMaxPods(70);

    await editConfigMap('coredns', 's/10.0.0.53/10.0.0.54/');
    await editConfigMap('kube-proxy', 's#10.0.0.0/24#10.0.0.0/16#');
    const hasOutdatedPod = async () => (await journey.run('npx kvorum status')).stdout.includes('has not restarted');
    await until('status reports that kube-proxy has not read the edit', hasOutdatedPod, 240_000);
    expect((await status()).lines).toEqual([
      expect.stringMatching(/^! kube-proxy differs from the accepted program in: nodePortAddresses\./),
      expect.stringMatching(/^! coredns differs from the accepted program in: corp\.example\.org/),
    ]);
    await repair(/^! kube-proxy differs .*: (npx kvorum run .*)/);
    expect(await hasOutdatedPod()).toBe(false);
    await expectSettings(journey, ['master-0']);
  });
}
