/** Broken files, services and packages of hosts. */
import { until } from '../../../judges/run';
import type { Step } from '../../../lab/describe-journey';
import { MANIFESTS, withoutPod } from '../../../lab/etcd';
import type { Journey } from '../../../lab/journey';
import { onCall } from '../../../lab/on-call';

const FAULTS = [
  [
    'an invalid haproxy.cfg',
    "sed -i 's/^    balance .*/    balance nothing/' /etc/haproxy/haproxy.cfg; systemctl restart haproxy || true",
    'haproxy is not running: [/etc/haproxy/haproxy.cfg:',
  ],
  [
    'an invalid manifest',
    `sed -i 's/^  containers:/   containers:/' ${MANIFESTS}/kube-controller-manager.yaml`,
    'kube-controller-manager is not running',
  ],
  [
    'a copy among the manifests',
    `cp ${MANIFESTS}/kube-scheduler.yaml ${MANIFESTS}/kube-scheduler.yaml.bak`,
    'the kubelet also runs the manifest ',
  ],
  ['a stopped kubelet', 'systemctl stop kubelet', 'the kubelet is not running'],
] as const;

export function breakHosts(journey: Journey, step: Step): void {
  const { status, healthy, repair } = onCall(journey);
  const master = journey.lab.host('master-1');

  for (const [title, damage, finding] of FAULTS) {
    step(`repairs ${title}`, async () => {
      await master.exec(damage);
      const isFound = async () => (await status()).lines.some((line) => line.startsWith(`! master-1: ${finding}`));
      await until(finding, isFound, 240_000);
      // An edited file is listed before its effect.
      await repair(/^! master-1: .*?((?:npx kvorum run repair-host|ssh) .*)/);
      await until('no note is left', async () => (await status()).lines.length === 0, 100_000);
    });
  }

  step('does not advise restarting a kubelet with an empty configuration', async () => {
    await master.exec(': > /var/lib/kubelet/config.yaml && systemctl restart kubelet');
    await repair(/^! master-1: .*(npx kvorum run repair-host --node master-1 --fixes \S+)$/);
  });

  step('leaves a Pod alone that has just been replaced', async () => {
    await master.exec(withoutPod('kube-scheduler', 'true'));
    await until('it runs again', async () => {
      const { lines } = await status();
      expect(lines.filter((line) => !line.includes('kube-scheduler has been starting for'))).toEqual([]);
      return lines.length === 0;
    });
  });

  step('restores a package, a binary, configs and a manifest, although the repair is killed', async () => {
    await master.exec(`set -e
      sed -i 's/- kube-controller-manager$/&\\n    - --log-levl=debug/' ${MANIFESTS}/kube-controller-manager.yaml
      while pgrep kube-controller; do sleep 1; done
      sed -i s/virtual_ipaddress/virtual_ipadress/ /etc/keepalived/keepalived.conf
      apt-get remove --yes keepalived
      rm /etc/haproxy/haproxy.cfg
      systemctl stop haproxy kubelet
      truncate --size=1M /usr/local/bin/kubelet`);
    await journey.runbook('repair-host --node master-1', { killAt: 'delivered', answer: 'master-1' });
    expect(await master.exec('systemctl is-active haproxy keepalived kubelet')).toBe('active\nactive\nactive\n');
    await healthy();
    await journey.expectWorking();
  });

  step('starts an API server that rejects its audit policy', async () => {
    await master.exec("echo 'level: Wrong' > /etc/kubernetes/audit/policy.yaml; pkill -KILL -x kube-apiserver");
    const run = () => journey.runbook('repair-api-server --master master-1', { killAt: 'policy' });
    expect((await journey.probe(run)).failed).toBeLessThanOrEqual(3);
    // The master now has a minimal policy instead of the planned one.
    await journey.runbook('repair-host --node master-1');
    await healthy();
  });
}
