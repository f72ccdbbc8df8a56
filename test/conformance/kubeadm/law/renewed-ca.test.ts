/** deliver-ca and status.sh on stub hosts, with the real openssl and kubeadm. */
import { X509Certificate } from 'node:crypto';
import { cpSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { must } from '../../../judges/run';
import { describeConformance, judge, skipWithout } from '../../../judges/shared';
import { useProject } from '../../../kubeadm/law/project';
import { onlySteps } from '../../../runbooks/scripts/only-steps';
import { StubHosts } from '../../../runbooks/scripts/stub-hosts';
import { hosts } from '../../../runbooks/shapes';
import { signCaAgain, withValidity } from '../../../support/certificates';
import { textsBelow } from '../../../support/folders';

skipWithout({ root: true });

const MASTERS = hosts(3);
const WORKER = { name: 'worker-0', address: '10.0.0.20' };
const CAS = ['ca', 'front-proxy-ca', 'etcd/ca'];
const kubeconfig = (ca: string) => `current-context: prod\n    certificate-authority-data: ${btoa(ca)}\n`;

describeConformance('a renewed CA', { judges: ['openssl', 'kubeadm-1.34'] }, () => {
  const synth = useProject();
  let world: StubHosts;
  let copies = 0;

  /** Returns a copy of a secrets folder in which these CAs are valid between two numbers of days from now. */
  function signed(from: number, to: number, names = CAS, source = 'secrets'): string {
    const secrets = `secrets-${++copies}`;
    cpSync(source, secrets, { recursive: true });
    for (const name of names) signCaAgain(secrets, name, from, to);
    return secrets;
  }
  const certificate = (secrets: string, name = 'ca') => readFileSync(join(secrets, `pki/${name}.crt`), 'utf8');

  function install(secrets: string): void {
    for (const address of world.addresses) {
      for (const name of address === WORKER.address ? ['ca'] : CAS) {
        for (const folder of ['kvorum', 'kubernetes']) {
          world.write(address, `etc/${folder}/pki/${name}.crt`, certificate(secrets, name));
        }
      }
      for (const name of ['admin', 'kubelet']) {
        world.write(address, `etc/kubernetes/${name}.conf`, kubeconfig(certificate(secrets)));
      }
    }
    world.keep('cluster-info', kubeconfig(certificate(secrets)));
    world.keep('home/.kvorum/prod.conf', kubeconfig(certificate(secrets)));
  }

  /** All that `install` writes. */
  const state = () => [
    ...world.addresses.map((address) => textsBelow(world.path(`disks/${address}/etc`))),
    ...['cluster-info', 'home/.kvorum/prod.conf'].map((file) => world.find(file)),
  ];
  function stateWith(secrets: string): unknown {
    install(secrets);
    return state();
  }

  function script(secrets: string, name: string): string {
    const { folder, read } = synth({
      'cluster.replicas': 3,
      'ExistingHosts.masters': MASTERS,
      'Kubeadm.secrets': secrets,
    });
    return read(`runbooks/${name}.sh`).replaceAll('$(dirname "$0")/../ca-', `${folder}/ca-`);
  }
  const deliver = (secrets: string, ...args: readonly string[]) =>
    world.run(
      onlySteps(
        script(secrets, 'deliver-ca').replace('same_cas 5', 'same_cas 0'),
        /^(?!members|tools|backup|works|ended)/,
      ),
      args,
    );

  async function findings(secrets: string): Promise<readonly string[]> {
    world.keep('runbook.journal', '');
    const { stdout } = await world.run(script(secrets, 'status'), ['--json']);
    const all = JSON.parse(stdout).findings.map(({ id, hosts: names }) => [id, ...names].join(' '));
    return all.filter((finding) => /^ca-(?:undelivered|outdated)/.test(finding));
  }
  const restarted = () => world.changes.flatMap((line) => /(\S+): systemctl restart kubelet/.exec(line)?.[1] ?? []);

  beforeEach(() => {
    world = new StubHosts([...MASTERS, WORKER]);
    world.knowMembers(MASTERS);
    world.keep('programs/ssh', readFileSync(join(__dirname, 'mounting-ssh.sh')));
    world.override('openssl', `?*) exec ${judge('openssl')} "$@" ;;`);
    world.override('etcdctl', `'endpoint status -w fields') printf '"MemberID" : 1\\n"Leader" : 2\\n' ;;`);
    world.override(
      'pgrep',
      `*'-f ^('*) [[ $* =~ etcd|kube-[a-z-]+ ]] && [ -e "/etc/kubernetes/manifests/$BASH_REMATCH.yaml" ] && echo 100 ;;`,
    );
    world.override(
      'kubectl',
      `*'get configmap cluster-info --ignore-not-found'*) cat "$LAB/cluster-info" ;;
      *'patch configmap cluster-info'*) ${process.execPath} -e 'process.stdout.write(JSON.parse(process.argv[1]).data.kubeconfig)' "\${*: -1}" > "$LAB/cluster-info" ;;
      *'get daemonsets,deployments --all-namespaces --selector'*) echo 'kube-system DaemonSet/kube-proxy' ;;
      *'get configmap kube-root-ca.crt --output'*) cat /etc/kubernetes/pki/ca.crt ;;
      *'rollout restart'*) echo "restarts \${*: -1}" >> "$LAB/changes" ;;
      *'rollout status'*) ;;`,
    );
    for (const { address } of MASTERS) {
      world.write(address, 'var/lib/kvorum/member');
      for (const pod of ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler']) {
        world.write(address, `etc/kubernetes/manifests/${pod}.yaml`);
      }
    }
    world.write(WORKER.address, 'var/lib/kvorum/member');
    for (const name of CAS.slice(1)) world.remove(`disks/${WORKER.address}/etc/kubernetes/pki/${name}.crt`);
  });
  afterEach(() => world.end());

  test.each(['files', 'cluster-info'])(
    'reaches every file once, also if a run stops after the step %s',
    async (step) => {
      const renewed = signed(-1, 4000);
      const wanted = stateWith(renewed);
      install(signed(-300, 20));
      expect(await deliver(renewed, '--until', step)).toMatchObject({ code: 0 });
      expect(await findings(renewed)).toEqual([expect.stringMatching(/^ca-undelivered master-1 master-2 master-3/)]);
      for (let run = 0; run < 2; run++) expect(await deliver(renewed)).toMatchObject({ code: 0, stderr: '' });
      expect([state(), restarted()]).toEqual([wanted, world.addresses]);
      expect(world.changes.filter((line) => line.startsWith('restarts'))).toEqual(['restarts DaemonSet/kube-proxy']);
      expect(await findings(renewed)).toEqual([]);
    },
  );

  test('restarts all masters before it asks etcd, but only if the old one has expired', async () => {
    install(signed(-300, 20));
    await deliver(signed(-2, 4000), '--until', 'expired');
    expect(restarted()).toEqual([]);
    install(signed(-300, -1, ['etcd/ca'], signed(-300, 20)));
    await deliver(signed(-2, 4000), '--until', 'expired');
    expect([...restarted()].sort()).toEqual(MASTERS.map(({ address }) => address));
  });

  describe('that has expired together with the kubelet certificates', () => {
    const PEM = '/var/lib/kubelet/pki/kubelet-client-current.pem';
    /** Like the real one, this kubelet exits if its certificate has expired, and then starts no Pod. */
    const KUBELET = `'is-active --quiet kubelet') openssl x509 -noout -checkend 0 -in ${PEM} > /dev/null ;;
      'restart kubelet')
        openssl x509 -noout -checkend 0 -in ${PEM} > /dev/null || echo "$ADDRESS: the kubelet exits" >> "$LAB/changes"
        exec "$STUBS/systemctl" "$@" ;;`;
    const exits = () => world.changes.filter((line) => line.endsWith('the kubelet exits'));

    beforeEach(async () => {
      world.override('systemctl', KUBELET);
      world.override('kubeadm', `?*) exec ${judge('kubeadm-1.34')} "$@" ;;`);
      for (const { name, address } of [...MASTERS, WORKER]) {
        const key = 'secrets/pki/ca.key';
        const request = ['req', '-x509', '-key', 'secrets/pki/sa.key', '-CA', 'secrets/pki/ca.crt', '-CAkey', key];
        const valid = await must(judge('openssl'), [...request, '-subj', `/O=system:nodes/CN=system:node:${name}`]);
        world.write(address, PEM, withValidity(valid, readFileSync(key, 'utf8'), -300, -1));
        if (address !== WORKER.address) world.write(address, 'etc/kubernetes/pki/ca.key', readFileSync(key, 'utf8'));
      }
    });

    test.each(['files', 'kubelets', 'expired', 'worker-kubelets'])(
      'never restarts a kubelet that would exit, also if a run stops after the step %s',
      async (step) => {
        const renewed = signed(-1, 4000);
        const wanted = stateWith(renewed);
        install(signed(-300, -1));
        expect(await deliver(renewed, '--until', step)).toMatchObject({ code: 0 });
        expect(await deliver(renewed)).toMatchObject({ code: 0 });
        expect([state(), exits(), new Set(restarted())]).toEqual([wanted, [], new Set(world.addresses)]);
        for (const { name, address } of [...MASTERS, WORKER]) {
          const link = readlinkSync(world.path(`disks/${address}${PEM}`));
          const issued = new X509Certificate(world.read(address, link)!);
          expect(issued.subject).toBe(`O=system:nodes\nCN=system:node:${name}`);
          expect(issued.checkIssued(new X509Certificate(certificate(renewed)))).toBe(true);
        }
      },
    );
  });

  test.each([
    ['that has expired since the files were written', (mark) => mark.replace(/until \d+/, 'until 1000')],
    ['that 0.5.0 has found expired', () => 'expired\n'],
  ])('restarts all masters for an old one %s', async (_, edit) => {
    const renewed = signed(-2, 4000);
    install(signed(-300, 20));
    await deliver(renewed, '--until', 'files');
    const mark = 'var/lib/kvorum/ca-delivery';
    for (const { address } of MASTERS) world.write(address, mark, edit(world.read(address, mark)));
    await deliver(renewed, '--until', 'expired');
    expect([...restarted()].sort()).toEqual(MASTERS.map(({ address }) => address));
  });

  test('catches up on a worker that was off, and on the objects of an old snapshot', async () => {
    const [old, renewed] = [signed(-300, 20), signed(-1, 4000)];
    install(old);
    world.power(WORKER.address, false);
    expect(await deliver(renewed)).toMatchObject({ code: 0, stdout: expect.stringContaining('worker-0 is skipped') });
    world.power(WORKER.address, true);
    expect(await findings(renewed)).toEqual(['ca-undelivered worker-0']);
    world.keep('changes', '');
    await deliver(renewed);
    expect(restarted()).toEqual([WORKER.address]);
    world.keep('cluster-info', kubeconfig(certificate(old)));
    expect(await findings(renewed)).toHaveLength(1);
    await deliver(renewed);
    expect([restarted(), world.find('cluster-info')]).toEqual([[WORKER.address], kubeconfig(certificate(renewed))]);
  });

  test("leaves another cluster's kubeconfig with the same name alone", async () => {
    install(signed(-300, 20));
    world.keep('home/.kvorum/prod.conf', kubeconfig(certificate('other-secrets')));
    expect(await deliver(signed(-1, 4000), '--until', 'kubeconfig')).toMatchObject({ code: 0 });
    expect(world.find('home/.kvorum/prod.conf')).toBe(kubeconfig(certificate('other-secrets')));
  });

  async function withOtherSubject(): Promise<string> {
    const secrets = signed(-1, 4000);
    const request = ['req', '-x509', '-key', `${secrets}/pki/ca.key`, '-subj', '/CN=other'];
    writeFileSync(`${secrets}/pki/ca.crt`, await must(judge('openssl'), request));
    return secrets;
  }

  test.each([
    ['a new key', () => 'other-secrets', 'has another key, subject'],
    ['another subject', withOtherSubject, 'has another key, subject'],
    ['an earlier certificate', () => signed(-400, 4000), 'is newer than'],
    ['a certificate that is not valid yet', () => signed(1, 4000), 'is not valid at the time of'],
    ['an expired certificate', () => signed(-9, -1), 'is not valid at the time of'],
  ])('%s changes nothing', async (_, secrets, reason) => {
    const before = stateWith(signed(-300, 20));
    expect(await deliver(await secrets())).toMatchObject({ stderr: expect.stringContaining(reason) });
    expect([state(), world.changes]).toEqual([before, []]);
  });

  test('status tells a colleague with the earlier certificate not to deliver it', async () => {
    install(signed(-1, 4000));
    expect(await findings(signed(-300, 20))).toEqual(['ca-outdated master-1 master-2 master-3 worker-0']);
  });
});
