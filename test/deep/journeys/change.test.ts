/** Everyday changes of a kubeadm cluster on unmodified Debian hosts, from its creation to its deletion. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { textOf } from '../../docs/guides';
import { blocksOf } from '../../docs/page';
import { describeConformance } from '../../judges/shared';
import { addAddOn, expectAddOnWorking } from '../../lab/add-on';
import { write } from '../../lab/files';
import { Journey } from '../../lab/journey';
import { labJudges } from '../../lab/releases';
import { checkTraffic } from '../../lab/traffic';
import { inSequence } from '../../support/steps';

const NODES = ['master-0', 'worker-0'];
const MORE_NODES = [...NODES, 'worker-1'];

jest.setTimeout(1_800_000);

describeConformance('the journey "change"', { judges: labJudges() }, () => {
  const journey = new Journey('change');
  const { lab } = journey;
  const step = inSequence();

  beforeAll(() => journey.start());
  afterAll(() => journey.stop());

  step('creates a cluster', async () => {
    await journey.boot(...NODES);
    await journey.init('--masters 1');
    journey.useMirrors();
    await journey.install();
    await journey.expectWorking(NODES);
  });

  step('a runbook of another cluster with these addresses stops, even without the API', async () => {
    const identity = await journey.kubectl("get namespace kube-system -o 'jsonpath={.metadata.uid}'");
    const backUp = 'KVORUM_IDENTITY=another-cluster KUBECONFIG=/dev/null npx kvorum backup';
    expect(await journey.reader.type(`${backUp} || [ $? = 10 ]`)).toContain(`its identity is ${identity}`);
  });

  step('adds a worker', async () => {
    await journey.reader.type('git clone --quiet . ../colleague\ncp -a secrets node_modules ../colleague');
    await journey.boot('worker-1');
    await journey.keepingTheApiUp(async () => {
      expect(await journey.reader.follow('how-to/workers.md', 'Add a worker node')).toMatch(/^worker-1 +Ready /m);
    });
    await journey.expectWorking(MORE_NODES);
  });

  step('a second checkout is stopped until it has pulled', async () => {
    const output = await journey.reader.type('cd ../colleague\nnpx kvorum apply --yes || echo "exit code $?"');
    expect(output).toMatch(/is stale[^]*would have undone[^]*worker-1[^]*Pull first[^]*exit code 1/);
    const idle = await journey.reader.type('cd ../colleague\ngit pull --quiet\nnpx kvorum apply');
    expect(idle).toMatch(/nothing changes\s+Secret values on hosts were not compared/);
  });

  step('the second checkout adds an add-on in one run', async () => {
    const colleague = join(lab.home, 'colleague');
    addAddOn(colleague);
    await journey.reader.type("cd ../colleague\nnpx kvorum apply\ngit add .\ngit commit -m 'Add an add-on'");
    await journey.reader.type('git pull --quiet ../colleague\nnpm run synth');
    await expectAddOnWorking(journey);
  });

  step('changes a kubelet setting, and shows the edits by hand that this overwrites', async () => {
    journey.edit(['hardening: true,', 'hardening: true,\n      kubelet: { maxPods: 50 },']);
    // status.sh stops a risky change until the edit is accepted on the host.
    const file = '/etc/haproxy/haproxy.cfg';
    await lab.host('worker-1').exec(`echo '# by hand' >> ${file} && bash /etc/kvorum/record.sh add ${file}`);
    await journey.apply();
    const log = await journey.reader.type('cat kvorum.out/prod/apply.log');
    expect(log).toMatch(/This run also changes.*\s+~ host worker-1 +\/etc\/haproxy\/haproxy.cfg\s+Steps/);
    await journey.expectWorking(MORE_NODES);
    expect(await journey.ofNodes('status.capacity.pods')).toEqual(['50', '50', '50']);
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

  step('adds OIDC as the manual does', async () => {
    const { text } = blocksOf(textOf('how-to/access.md')).find((block) => block.text.includes('const oidc'))!;
    write(join(journey.reader.project, 'oidc.ts'), text);
    journey.edit([/^/, "import { oidc } from './oidc';\n"], ['hardening: true,', 'hardening: true,\n      oidc,']);
    await journey.reader.type("npx kvorum apply\ngit add .\ngit commit -m 'Add OIDC'");
    const mounted = 'cat /proc/$(pgrep -ox kube-apiserver)/root/etc/kubernetes/authentication/config.yaml';
    expect(await lab.host('master-0').exec(mounted)).toContain('sso.example.org');
    await journey.expectWorking(MORE_NODES);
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

  step('removes a worker', async () => {
    journey.edit([/.*name: 'worker-1'.*\n/, '']);
    await journey.apply();
    await journey.expectWorking(NODES);
  });

  step('destroys the cluster, and leaves hosts that a new cluster accepts after a reboot', async () => {
    await journey.destroy();
    await Promise.all(
      NODES.map(async (name) => {
        const host = lab.host(name);
        await host.powerOff();
        await host.powerOn();
        await lab.ssh.waitForLogin(host);
        await host.exec('systemctl is-system-running --wait; ! pgrep "^(kube|etcd|haproxy|keepalived|flanneld)"');
      }),
    );
    await journey.reader.type('kvorum.out/prod/apply.sh --create-cluster --check');
  });
});
