/** A running cluster with one master and one worker adopts the option `hardening`. */
import { until } from '../../../judges/run';
import type { Step } from '../../../lab/describe-journey';
import { expectHardened, privilegedPod } from '../../../lab/hardening';
import { confirming } from '../../../lab/journey';
import type { Journey } from '../../../lab/journey';
import { deployEcho } from '../../../lab/traffic';

const NODES = ['master-0', 'worker-0'];

export function harden(journey: Journey, step: Step): void {
  const { lab, kubeconfig } = journey;

  step('hardening lists the Pods that would be rejected, and only warns until the operator agrees', async () => {
    await journey.kubectl(`${privilegedPod('default')} -- sleep 3600`);
    journey.edit(['hardening: false', 'hardening: true']);
    expect(await journey.reader.type('! npx kvorum apply --yes < /dev/null')).toMatch(
      /ok +kubelets:[^]*ok +settings-master-0:[^]*privileged: privileged[^]*It was not confirmed/,
    );
    const trial = await journey.kubectl(`${privilegedPod('kube-public')} --dry-run=server 2>&1`);
    expect(trial).toContain('would violate PodSecurity');
    await journey.waitForTraffic(NODES);
  });

  step('hardening is enforced once the operator agrees', async () => {
    await journey.reacting([confirming('enforce')], () =>
      journey.reader.type('npx kvorum apply\ngit commit -am Harden'),
    );
    await journey.kubectl('delete pod privileged --now');
    // The seccomp profile applies to new containers.
    await journey.kubectl('delete daemonset echo --cascade=foreground');
    await deployEcho(lab, kubeconfig);
    await journey.expectWorking(NODES);
    await expectHardened(lab, kubeconfig, { masters: ['master-0'], workers: ['worker-0'] });
  });

  step('a node gets no certificate for the address of another host', async () => {
    const request = [
      "printf '[req]\\ndistinguished_name=name\\nstring_mask=default\\n[name]\\n' > /tmp/request.conf",
      'request=$(openssl req -new -newkey rsa:2048 -nodes -keyout /dev/null -config /tmp/request.conf -subj /O=system:nodes/CN=system:node:worker-0 ' +
        `-addext subjectAltName=DNS:worker-0,IP:10.0.0.10 | base64 -w 0)`,
      'echo "{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: other-address}, ' +
        'spec: {request: $request, signerName: kubernetes.io/kubelet-serving, usages: [digital signature, server auth]}}" |' +
        " sed '1i ---' | kubectl --kubeconfig=/etc/kubernetes/kubelet.conf create --validate=false -f -",
    ];
    await lab.host('worker-0').exec(request.join(' && '));
    const journal = () => lab.host('master-0').exec('journalctl --unit kvorum-approve-kubelets --output cat');
    const isSeen = async () =>
      (await journal()).includes('other-address stays pending: it is not for exactly worker-0');
    await until('the master has seen the request', isSeen, 120_000);
    expect(await journey.kubectl('get csr other-address --no-headers')).toMatch(/Pending\n$/);
  });
}
