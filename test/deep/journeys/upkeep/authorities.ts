/** The CAs are renewed as the manual says: in time, and after they have expired. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import type { Step } from '../../../lab/describe-journey';
import { PKI } from '../../../lab/etcd';
import { expireControlPlane, expireKubelet } from '../../../lab/expired-certificates';
import { MASTERS, NODES } from '../../../lab/journey';
import type { Journey } from '../../../lab/journey';
import { onCall } from '../../../lab/on-call';
import { withValidity } from '../../../support/certificates';

const PAGE = 'how-to/renew-ca.md';

export function renewAuthorities(journey: Journey, step: Step): void {
  const { lab } = journey;
  const secret = (file: string) => readFileSync(join(journey.reader.project, 'secrets/pki', file), 'utf8').trim();

  /** Checks that hosts, kubeconfigs, objects and the Pods of kube-proxy have only the certificates of the program. */
  async function expectDelivered(): Promise<void> {
    const ca = secret('ca.crt');
    const embedded = "sed -n 's/^ *certificate-authority-data: //p'";
    const onMasters = await lab.execOn(MASTERS, `cat ${PKI}/front-proxy-ca.crt ${PKI}/etcd/ca.crt`);
    expect(onMasters).toEqual(MASTERS.map(() => `${secret('front-proxy-ca.crt')}\n${secret('etcd/ca.crt')}`));
    const copies = [
      ...(await lab.execOn(NODES, `${embedded} /etc/kubernetes/*.conf | sort -u | base64 -d`)),
      ...(await lab.execOn(
        NODES,
        'cat /proc/$(pgrep -x kube-proxy)/root/var/run/secrets/kubernetes.io/serviceaccount/ca.crt',
      )),
      (await lab.run(`${embedded} ${journey.kubeconfig} | base64 -d`)).stdout,
      await journey.kubectl(
        `-n kube-public get configmap cluster-info -o 'jsonpath={.data.kubeconfig}' | ${embedded} | base64 -d`,
      ),
    ];
    expect([...new Set(copies.map((copy) => copy.trim()))]).toEqual([ca]);
  }

  step('one apply delivers renewed CAs everywhere, while the API stays up', async () => {
    const old = secret('ca.crt');
    await journey.reader.follow(PAGE, 'Renew the certificates');
    expect(secret('ca.crt')).not.toBe(old);
    await journey.keepingTheApiUp(() => journey.reader.follow(PAGE, 'Deliver them'));
    await expectDelivered();
    await journey.expectWorking();
  });

  step(
    'status names a CA that has expired with the kubelet certificates, and apply brings the cluster back',
    async () => {
      for (const name of ['ca', 'etcd/ca']) {
        const expired = `${withValidity(secret(`${name}.crt`), secret(`${name}.key`), -730, -1)}\n`;
        const files = `/etc/kvorum/pki/${name}.crt ${PKI}/${name}.crt`;
        const inKubeconfigs = `sed -i 's#\\(certificate-authority-data: \\).*#\\1${btoa(expired)}#' /etc/kubernetes/*.conf`;
        const replace = `bash /etc/kvorum/record.sh begin; echo ${btoa(expired)} | base64 -d | tee ${files} > /dev/null
        ${name === 'ca' ? inKubeconfigs : ''}
        bash /etc/kvorum/record.sh end`;
        await lab.execOn(name === 'ca' ? NODES : MASTERS, replace);
      }
      // The controller manager ends each kubelet certificate no later than the CA.
      for (const name of NODES) await expireKubelet(lab.host(name), lab.host('master-0'));
      // On master-2, the other certificates have expired as well.
      await expireControlPlane(lab.host('master-2'));
      await lab.execOn(['master-1'], "pkill -9 -f '^(etcd|kube-(apiserver|controller-manager|scheduler)) '");
      await lab.execOn(NODES, 'systemctl restart haproxy');
      for (const name of NODES) {
        await lab
          .host(name)
          .exec("until journalctl -u kubelet | grep 'client certificate.* is expired'; do sleep 1; done");
      }
      expect((await journey.run('npx kvorum status')).stdout).toMatch(
        /^! master-0, master-1, master-2: the CA \S+ca\.crt expired on .*kvorum apply/m,
      );
      await journey.reader.type('npx kvorum apply\ngit diff --exit-code');
      await expectDelivered();
      await onCall(journey).healthy();
      await journey.expectWorking();
    },
  );
}
