/** A running cluster on unmodified Debian hosts adopts the option `hardening`. Each test starts where the one before has ended. */
import { CI_RELEASE } from '../../judges/kubernetes/releases';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { expectHardened, privilegedPod } from '../../lab/hardening';
import { labJudges } from '../../lab/releases';
import { deployEcho } from '../../lab/traffic';
import { tell } from '../../support/stderr';
import { DebianSite } from '../debian-site';

jest.setTimeout(1_800_000);

describeConformance('hardening on stock Debian', { judges: labJudges() }, () => {
  const site = new DebianSite('hardening');
  const { lab, kubeconfig } = site;
  const APPLY = 'kvorum apply --yes --accept-host-keys';
  const expectAllHardened = () => expectHardened(lab, kubeconfig, { masters: ['m1'], workers: site.hosts.slice(1) });
  const CERTIFICATE = '/var/lib/kubelet/pki/kubelet-server-current.pem';

  beforeAll(async () => {
    site.edit({ masters: 1 });
    await site.start([CI_RELEASE]);
    await site.succeed(`env -u KUBECONFIG ${APPLY}`);
    await deployEcho(lab, kubeconfig);
    await site.kubectl(`${privilegedPod('default')} -- sleep 3600`);
  });
  afterAll(() => site.stop());

  it('lists the Pods that would be rejected, and only warns until the operator agrees', async () => {
    site.edit({ kubeadm: { hardening: true } });
    const { code, stdout, stderr } = await site.run(`${APPLY} < /dev/null`);
    tell(stdout + stderr);
    expect(code).not.toBe(0);
    expect(stdout + stderr).toMatch(
      /ok +kubelets:[^]*ok +settings-m1:[^]*privileged: privileged[^]*It was not confirmed/,
    );
    const trial = await site.run(`kubectl ${privilegedPod('kube-public')} --dry-run=server`);
    expect(trial).toMatchObject({ code: 0, stderr: expect.stringContaining('would violate PodSecurity') });
    await site.waitForTraffic();
  });

  it('enforces once the operator agrees, and leaves nothing to do', async () => {
    await site.succeed(`${APPLY} <<< enforce`);
    await site.succeed('kvorum plan');
    expect(await site.succeed('$out/apply.sh --check')).toContain('All hosts are up to date.');
    await site.kubectl('delete pod privileged --now');
    // The seccomp profile applies to new containers.
    await site.kubectl('delete daemonset echo --cascade=foreground');
    await deployEcho(lab, kubeconfig);
    await site.waitForTraffic();
    await expectAllHardened();
  });

  it('a new worker gets its certificate, and nothing restarts on the master', async () => {
    const processes = () => site.onHosts("pgrep '^(etcd|kube-apiserver|kubelet)$'", ['m1']);
    const before = await processes();
    await site.boot('w2');
    site.edit({ workers: ['w1', 'w2'] });
    await site.succeed(APPLY);
    await site.waitForTraffic();
    expect(await processes()).toEqual(before);
  });

  it('a kubelet gets another certificate, and the permissions hold after kubeadm has written its files again', async () => {
    const w1 = lab.host('w1');
    const before = await w1.exec(`cat ${CERTIFICATE} | cksum`);
    await w1.exec('rm /var/lib/kubelet/pki/kubelet-server-* && chmod 644 /var/lib/kubelet/config.yaml');
    site.edit({ kubeadm: { kubelet: { maxPods: 100 } } });
    await site.succeed(APPLY);
    await site.waitForTraffic();
    expect(await w1.exec(`cat ${CERTIFICATE} | cksum`)).not.toBe(before);
    await expectAllHardened();
  });

  it('a node gets no certificate for the address of another host', async () => {
    const request = [
      "printf '[req]\\ndistinguished_name=name\\nstring_mask=default\\n[name]\\n' > /tmp/request.conf",
      'request=$(openssl req -new -newkey rsa:2048 -nodes -keyout /dev/null -config /tmp/request.conf -subj /O=system:nodes/CN=system:node:w1 ' +
        `-addext subjectAltName=DNS:w1,IP:${lab.network.prefix}.11 | base64 -w 0)`,
      'echo "{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: other-address}, ' +
        'spec: {request: $request, signerName: kubernetes.io/kubelet-serving, usages: [digital signature, server auth]}}" |' +
        " sed '1i ---' | kubectl --kubeconfig=/etc/kubernetes/kubelet.conf create --validate=false -f -",
    ];
    await lab.host('w1').exec(request.join(' && '));
    const journal = () => lab.host('m1').exec('journalctl --unit kvorum-approve-kubelets --output cat');
    const isSeen = async () => (await journal()).includes('other-address stays pending: it is not for exactly w1');
    await until('the master has seen the request', isSeen, 120_000);
    tell(await journal());
    expect(await site.kubectl('get csr other-address --no-headers')).toMatch(/Pending\n$/);
  });
});
