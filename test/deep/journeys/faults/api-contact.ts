/** Faults after which every process runs, but some get nothing from the API. They need only a cluster of `kvorum init`. */
import { join } from 'node:path';

import type { Step } from '../../../lab/describe-journey';
import { expireKubeconfig } from '../../../lab/expired-certificates';
import { MASTERS } from '../../../lab/journey';
import type { Journey } from '../../../lab/journey';
import { onCall } from '../../../lab/on-call';

const SCHEDULER_CONF = '/etc/kubernetes/scheduler.conf';

export function breakApiContact(journey: Journey, step: Step): void {
  const { lab } = journey;
  const { status, firstFinding, healthy } = onCall(journey);

  step("recreates an API server certificate that lacks the endpoint's name", async () => {
    const master = lab.host('master-1');
    await master.exec(`rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key
      kubeadm init phase certs apiserver --kubernetes-version "$(kubeadm version -o short)" --apiserver-advertise-address ${master.address}`);
    const args = await firstFinding(/^! master-1: \S+apiserver.crt lacks the name .*: npx kvorum run (repair-host .*)/);
    expect((await status()).lines.join('\n')).not.toMatch(/repair-host --node master-[02]/);
    await journey.runbook(args);
    await healthy();
  });

  step('restarts schedulers that still use an expired certificate', async () => {
    for (const name of MASTERS) {
      const master = lab.host(name);
      await master.exec(`cp -p ${SCHEDULER_CONF} /root/scheduler.conf`);
      expireKubeconfig(join(master.disk, SCHEDULER_CONF), master);
      // The age of a process is known only in whole seconds.
      await master.exec(`pkill -KILL -x kube-scheduler
        timeout 400 sh -c 'until tail -qn 20 /var/log/pods/*/kube-scheduler/*.log | grep -q Unauthorized; do sleep 1; done'
        until [ "$(ps -o etimes= -C kube-scheduler)" -ge 5 ]; do sleep 1; done
        mv /root/scheduler.conf ${SCHEDULER_CONF}`);
    }
    for (const name of MASTERS) {
      const advice = `it schedules no Pod.*: npx kvorum run (repair-host --node ${name} .*)`;
      expect(await journey.runbook(await firstFinding(new RegExp(advice)))).toContain('services: starting');
    }
    await healthy();
  });

  step('restores a kube-proxy that cannot reach the API, and shows the difference first', async () => {
    await journey.kubectl(
      "-n kube-system get cm kube-proxy -o yaml | sed 's#server: .*#server: https://127.0.0.1:1#' | kubectl replace -f -",
    );
    await journey.kubectl('-n kube-system delete pods -l k8s-app=kube-proxy');
    const args = await firstFinding(
      /kube-proxy cannot read from the API.*: npx kvorum run (restore-addon --addon kube-proxy.*)/,
    );
    const shown = await journey.runbook(args, { answer: 'kube-proxy' });
    expect(shown).toMatch(/- +server: https:\/\/127\.0\.0\.1:1\s[^]*Type kube-proxy/);
    await healthy();
  });
}
