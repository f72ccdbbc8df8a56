/** A cluster with one master gets the settings that production needs, and somebody edits them by hand. */
import { until } from '../../../judges/run';
import type { Step } from '../../../lab/describe-journey';
import type { Journey } from '../../../lab/journey';
import { onCall } from '../../../lab/on-call';
import { addScraper, expectSettings, SETTINGS } from '../../../lab/settings';

const KUBELET_FLAGS = '/var/lib/kubelet/kubeadm-flags.env';

export function changeSettings(journey: Journey, step: Step): void {
  step("raises etcd's quota, opens the metrics, and configures the kubelets and the add-ons in one run", async () => {
    await addScraper(journey);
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
      expect.stringContaining('kube-proxy has not restarted since its ConfigMap changed'),
    ]);
    await repair(/^! kube-proxy differs .*: (npx kvorum run .*)/);
    expect(await hasOutdatedPod()).toBe(false);
    await expectSettings(journey, ['master-0']);
  });
}
