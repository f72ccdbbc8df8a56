/** Everyday changes of a hardened cluster with one master: a worker that comes and goes, an add-on, and settings. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { textOf } from '../../../docs/guides';
import { blocksOf } from '../../../docs/page';
import { addAddOn, expectAddOnWorking } from '../../../lab/add-on';
import type { Step } from '../../../lab/describe-journey';
import { write } from '../../../lab/files';
import { expectHardened } from '../../../lab/hardening';
import { PRINT_ETCD } from '../../../lab/host-state';
import type { Journey } from '../../../lab/journey';
import { onCall } from '../../../lab/on-call';
import { checkTraffic } from '../../../lab/traffic';
import { LIST_TOKENS } from './creation';

const NODES = ['master-0', 'worker-0'];
const MORE_NODES = [...NODES, 'worker-1'];
const SECOND_WORKER = "{ name: 'worker-1',";
const KUBELET = 'kubelet: { maxPods: 50 }';
const FLAG = "extraArgs: { apiServer: { 'event-ttl': '2h' } }";

export function makeChanges(journey: Journey, step: Step): void {
  const { lab } = journey;
  const master = lab.host('master-0');

  step('a runbook of another cluster with these addresses stops, even without the API', async () => {
    const identity = await journey.identity();
    const backUp = 'KVORUM_IDENTITY=another-cluster KUBECONFIG=/dev/null npx kvorum backup';
    expect(await journey.reader.type(`${backUp} || [ $? = 10 ]`)).toContain(`its identity is ${identity}`);
  });

  step('adds a worker through a jump host, leaves no token, and restarts nothing on the master', async () => {
    const processes = () => master.exec(`pgrep '^(kube-apiserver|kubelet)$'; ${PRINT_ETCD}`);
    const before = await processes();
    await journey.boot('worker-1');
    await lab.addStockHosts({ jump: 5 });
    await lab.ssh.trustKey(lab.host('jump'));
    await journey.reader.type('ip rule add to 10.0.0.21 ipproto tcp dport 22 prohibit');
    await journey.reader.type('git clone --quiet . ../colleague\ncp -a secrets node_modules ../colleague');
    await journey.keepingTheApiUp(async () => {
      const jump = (text: string) => text.replace('npx kvorum apply', "KVORUM_SSH='ssh -l ops -J ops@jump' $&");
      expect(await journey.reader.follow('how-to/workers.md', 'Add a worker node', jump)).toMatch(/^worker-1 +Ready /m);
    });
    await journey.reader.type('ip rule delete to 10.0.0.21');
    await lab.host('jump').destroy();
    expect([await journey.kubectl(LIST_TOKENS), await processes()]).toEqual(['', before]);
    await journey.expectWorking(MORE_NODES);
  });

  step('a second checkout is stopped until it has pulled', async () => {
    const output = await journey.reader.type('cd ../colleague\nnpx kvorum apply --yes || echo "exit code $?"');
    expect(output).toMatch(/is stale[^]*would have undone[^]*worker-1[^]*Pull first[^]*exit code 1/);
    const idle = await journey.reader.type('cd ../colleague\ngit pull --quiet\nnpx kvorum apply');
    expect(idle).toContain('nothing changes');
  });

  step('the second checkout adds an add-on in one run', async () => {
    const colleague = join(lab.home, 'colleague');
    addAddOn(colleague);
    await journey.reader.type("cd ../colleague\nnpx kvorum apply\ngit add .\ngit commit -m 'Add an add-on'");
    await journey.reader.type('git pull --quiet ../colleague\nnpm run synth');
    await expectAddOnWorking(journey);
  });

  step('changes a kubelet setting, and shows the edits by hand that this overwrites', async () => {
    journey.addProps(KUBELET);
    // status.sh stops a risky change until the edit is accepted on the host.
    const file = '/etc/haproxy/haproxy.cfg';
    await lab.host('worker-1').exec(`echo '# by hand' >> ${file} && bash /etc/kvorum/record.sh add ${file}`);
    await journey.apply();
    // On the terminal, the question in the log would be answered.
    const log = readFileSync(join(journey.reader.project, 'kvorum.out/prod/apply.log'), 'utf8');
    expect(log).toMatch(/This run also changes.*\s+~ host worker-1 +\/etc\/haproxy\/haproxy.cfg\s+Steps/);
    await journey.expectWorking(MORE_NODES);
    expect(await journey.ofNodes('status.capacity.pods')).toEqual(['50', '50', '50']);
  });

  step('reverts that setting and changes haproxy.cfg, and the kubelet stays hardened', async () => {
    const worker = lab.host('worker-0');
    const certificate = () => worker.exec('cksum < /var/lib/kubelet/pki/kubelet-server-current.pem');
    const statsPages = () =>
      lab.execOn(NODES, 'curl -so /dev/null -w %{http_code} http://127.0.0.1:8405/stats || true');
    const before = await certificate();
    expect(await statsPages()).toEqual(['000', '000']);
    await worker.exec('rm /var/lib/kubelet/pki/kubelet-server-* && chmod 644 /var/lib/kubelet/config.yaml');
    journey.edit([`${KUBELET},`, ''], ['port: 7445,', 'port: 7445, stats: {},']);
    await journey.apply();
    await journey.expectWorking(MORE_NODES);
    expect(await journey.ofNodes('status.capacity.pods')).toEqual(['110', '110', '110']);
    expect(await statsPages()).toEqual(['200', '200']);
    expect(await certificate()).not.toBe(before);
    await expectHardened(lab, journey.kubeconfig, { masters: ['master-0'], workers: MORE_NODES.slice(1) });
  });

  step('takes back a login and a system file when their parts are removed', async () => {
    const worker = lab.host('worker-1');
    const state = () => worker.exec('id -Gn leaver; cat ~leaver/.ssh/authorized_keys /etc/issue | grep .');
    const original = (await worker.exec('grep . /etc/issue')).trim();
    await journey.reader.type("ssh-keygen -q -t ed25519 -N '' -f ~/leaver");
    const key = readFileSync(join(lab.home, 'leaver.pub'), 'utf8').trim();
    const user = `new LoginUser({ name: 'leaver', admin: true, sshAuthorizedKeys: ['${key}'] })`;
    const banner = "{ name: 'banner', bind: (machine) => machine.addFile({ path: '/etc/issue', contents: 'Hello' }) }";
    const host = "name: 'worker-1',";
    const edits = [
      [host, `${host} parts: [${user}, ${banner}],`],
      ['{ MachineOs }', '{ LoginUser, MachineOs }'],
    ] as const;
    journey.edit(...edits);
    await journey.apply();
    expect((await state()).trim()).toBe(`leaver sudo\n${key}\nHello`);
    journey.edit(...edits.map(([from, to]) => [to, from] as const));
    await journey.apply();
    expect((await state()).trim()).toBe(`leaver\n${original}`);
  });

  step('adds OIDC as the manual does, and a flag', async () => {
    const { text } = blocksOf(textOf('how-to/access.md')).find((block) => block.text.includes('const oidc'))!;
    write(join(journey.reader.project, 'oidc.ts'), text);
    journey.edit([/^/, "import { oidc } from './oidc';\n"]);
    journey.addProps(`oidc, ${FLAG}`);
    await journey.reader.type("npx kvorum apply\ngit add .\ngit commit -m 'Add OIDC'");
    const mounted = 'cat /proc/$(pgrep -ox kube-apiserver)/root/etc/kubernetes/authentication/config.yaml';
    expect(await master.exec(mounted)).toContain('sso.example.org');
    expect(await master.exec('pgrep -ax kube-apiserver')).toContain('--event-ttl=2h');
    await journey.expectWorking(MORE_NODES);
  });

  step('removes that flag', async () => {
    journey.edit([`${FLAG},`, '']);
    await journey.reader.type("npx kvorum apply\ngit commit -am 'Remove a flag'");
    expect(await master.exec('pgrep -ax kube-apiserver')).not.toContain('--event-ttl');
  });

  step('the traffic check fails while a node drops VXLAN packets', async () => {
    const rule = 'INPUT --protocol udp --dport 8472 --jump DROP';
    await lab.host('worker-1').exec(`iptables --insert ${rule}`);
    const { failed, succeeded } = await checkTraffic(lab, journey.kubeconfig, MORE_NODES);
    await lab.host('worker-1').exec(`iptables --delete ${rule}`);
    const broken = NODES.flatMap((node) => [`${node} -> worker-1`, `worker-1 -> ${node}`]);
    expect(failed).toEqual(expect.arrayContaining(broken));
    expect(succeeded).toContain('master-0 -> worker-0');
  });

  step('removes a worker, which is then clean, but has the data of its volume', async () => {
    const worker = lab.host('worker-1');
    await worker.exec(`set -e; mkdir -p /srv/volume /var/lib/kubelet/pods/1/volumes/local; echo precious > /srv/volume/data
      mount --bind /srv/volume /var/lib/kubelet/pods/1/volumes/local`);
    journey.edit([SECOND_WORKER, `// ${SECOND_WORKER}`]);
    await journey.apply();
    await journey.expectWorking(NODES);
    await journey.expectNoLeftovers(['worker-1']);
    expect(await worker.exec('cat /srv/volume/data')).toBe('precious\n');
  });

  step('the removed worker returns', async () => {
    journey.edit([`// ${SECOND_WORKER}`, SECOND_WORKER]);
    await journey.apply();
    await journey.expectWorking(MORE_NODES);
  });

  step('it also returns after `kubeadm reset`', async () => {
    await journey.kubectl('drain worker-1 --ignore-daemonsets --delete-emptydir-data');
    await lab.host('worker-1').exec('kubeadm reset --force');
    await journey.kubectl('delete node worker-1');
    // Its old Pods would otherwise still look ready on the new Node.
    await journey.kubectl('delete pods --all-namespaces --field-selector spec.nodeName=worker-1 --force');
    expect(await journey.reader.type('kvorum.out/prod/apply.sh worker-1')).toContain('worker-1: cleaned');
    // An apply without changes does not wait for the kubelet's serving certificate, or for the Pods of DaemonSets.
    await onCall(journey).healthy();
    await journey.reader.type('npx kvorum apply');
    await journey.expectWorking(MORE_NODES);
  });

  step('removes it again', async () => {
    journey.edit([/.*name: 'worker-1'.*\n/, '']);
    await journey.apply();
    await journey.expectWorking(NODES);
    await lab.host('worker-1').destroy();
  });
}
