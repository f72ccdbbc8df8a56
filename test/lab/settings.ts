/** The settings of etcd, the kubelet, kube-proxy and CoreDNS, and the metrics of the control plane. */
import type { Journey } from './journey';

const QUOTA = 8 * 2 ** 30;

/** The props for `Kubeadm`. Without the second network, node ports would not follow the virtual IP at once. */
export const SETTINGS = `exposeMetrics: true,
      extraArgs: { etcd: { 'quota-backend-bytes': '${QUOTA}' }, kubelet: { 'max-pods': '70' } },
      kubeProxy: { nodePortAddresses: ['10.0.0.0/24', '0.0.0.0/0'] },
      coreDns: { stubDomains: { 'corp.example.org': ['10.0.0.53'] } }`;

/** Creates the account with which `expectSettings` reads metrics. */
export async function addScraper(journey: Journey): Promise<void> {
  await journey.kubectl('create serviceaccount scraper');
  await journey.kubectl(
    'create clusterrolebinding scraper --clusterrole=system:monitoring --serviceaccount=default:scraper',
  );
}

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
