/** `kvorum apply` and apply.sh together, with a real API server and a mock of ssh. */
import { copyFileSync, cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { initSecrets } from '../../../lib/tools/keygen/generate-secrets';
import { apiServerJudges } from '../../judges/kubernetes/apiserver';
import { describeConformance } from '../../judges/shared';
import { signCaAgain } from '../../support/certificates';
import { newFolder, removeFolder } from '../../support/folders';
import { LOCK, ToyCluster } from './toy-cluster';
import type { ToyProject } from './toy-project';

const ADDRESSES = { m0: '192.0.2.1', w1: '192.0.2.11', w2: '192.0.2.12', w3: '192.0.2.13' };
type Name = keyof typeof ADDRESSES;
const MEMBER = ['kubeadm v1.34.3', 'kubelet v1.34.3', 'kubectl works', 'apiserver v1.34.3', 'api ready'];
const FLAG = { extraArgs: { apiServer: { 'event-ttl': '2h' } } };
const JOURNAL = 'kvorum.out/toy/apply.journal';
const WRITE_JOURNAL = 'touch kvorum.out/toy/runbooks/$1.journal';
const saying = (text: string) => expect.stringContaining(text);

// apply.sh has a mock of its own, and is the only caller that runs in the cluster's folder.
const SSH = `#!/bin/bash
[ ! -e apply.sh ] || exec '${join(__dirname, '../../kubeadm/installer/ssh')}' -o StrictHostKeyChecking=yes "$@"
exec "$HOSTS/../ssh" "$@"`;

describeConformance('apply on a kubeadm cluster', { judges: [...apiServerJudges, 'sops', 'openssl'] }, () => {
  const secrets = newFolder();
  let cluster: ToyCluster;
  let toy: ToyProject;
  let lock: string | undefined;
  const ca = (): string => readFileSync(join(secrets, 'pki/ca.crt'), 'utf8');
  const kvorum = (line: string, input = '') =>
    toy.kvorum(line, { SECRETS: toy.at('secrets'), HOSTS: toy.at('hosts'), KVORUM_SSH: toy.at('hosts/ssh') }, input);

  /** A member always has a file that differs, so it is updated whenever apply.sh reaches it. */
  async function powerOn(name: Name, state = 'member'): Promise<void> {
    toy.write(`hosts/${ADDRESSES[name]}`, [`state ${state}`, `ca ${btoa(ca())}`, ...MEMBER, ''].join('\n'));
    toy.write(`hosts/${ADDRESSES[name]}.diff`, '/etc/motd\n');
    await setReady(name, 'True');
    if (name === 'w1') toy.on('status');
  }

  async function powerOff(...otherFindings: readonly string[]): Promise<void> {
    rmSync(toy.at(`hosts/${ADDRESSES.w1}`));
    await setReady('w1', 'Unknown');
    const ids = ['worker-unreachable', ...otherFindings];
    const findings = ids.map((id) => ({ id, severity: 'problem', hosts: [], message: id, repair: { runbooks: [] } }));
    toy.on('status', `echo '${JSON.stringify({ findings })}'; exit 4`);
  }

  async function setReady(name: Name, status: string): Promise<void> {
    const patch = JSON.stringify({ status: { conditions: [{ type: 'Ready', status }] } });
    await cluster.admin(`patch node ${name} --subresource=status --patch ${patch}`);
  }

  /** The outcome, the hosts whose installers ran, and the subjects of the rows that are left. */
  async function apply(options = '') {
    toy.write('hosts/log', '');
    const ended = await kvorum(`apply --yes ${options}`.trim());
    const log = toy.read('hosts/log');
    const installed = Object.entries(ADDRESSES).flatMap(([name, at]) => (log.includes(`install ${at}\n`) ? name : []));
    const { changes } = JSON.parse(toy.read('kvorum.out/toy/plan.json') || '{"changes":[]}');
    return { ...ended, installed, open: changes.map(({ subject }: { subject: string }) => subject) };
  }

  async function expectCatchUp(): Promise<void> {
    await powerOn('w1');
    expect(await apply()).toMatchObject({ code: 0, installed: expect.arrayContaining(['w1']), open: [] });
  }

  async function interruptAndRevert(): Promise<void> {
    toy.edit({ motd: 'hello' });
    toy.write(`hosts/${ADDRESSES.w2}.finish-fails`, '');
    expect(await apply()).toMatchObject({ code: 1, installed: ['w1', 'w2'] });
    rmSync(toy.at(`hosts/${ADDRESSES.w2}.finish-fails`));
    toy.edit({ motd: undefined });
  }

  async function adopt(): Promise<string> {
    await kvorum('apply --dry-run');
    await kvorum('accept --adopt');
    await cluster.admin(`apply --server-side --filename ${toy.at('kvorum.out/toy/create/network.yaml')}`);
    expect(await apply('--overwrite-edits')).toMatchObject({ code: 0 });
    return toy.read(LOCK);
  }

  beforeAll(async () => {
    initSecrets(secrets, 'ECDSA-P256');
    cluster = await ToyCluster.start();
    const metadata = { name: 'kube-root-ca.crt', namespace: 'kube-system' };
    await cluster.admin('replace -f -', { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { 'ca.crt': ca() } });
    for (const name of ['w1', 'w2', 'w3']) {
      await cluster.admin('create -f -', { apiVersion: 'v1', kind: 'Node', metadata: { name } });
    }
  });
  afterAll(async () => {
    await cluster.stop();
    removeFolder(secrets);
  });
  beforeEach(async () => {
    toy = cluster.checkout();
    copyFileSync(join(__dirname, 'workers-program.cjs'), toy.at('main.cjs'));
    toy.write('hosts/ssh', SSH);
    cpSync(secrets, toy.at('secrets'), { recursive: true });
    for (const name of ['m0', 'w1', 'w2'] as const) await powerOn(name);
    toy.write(LOCK, (lock ??= await adopt()));
  });
  afterEach(() => cluster.reset());

  describe('a new default', () => {
    const ranRunbooks = () =>
      toy.ran().flatMap((line) => /^(?:remove-nodes|reconfigure-control-plane)/.exec(line) ?? []);
    beforeEach(() => {
      const edited = JSON.parse(toy.read(LOCK));
      delete edited.clusters.toy.fields['kubeadm drainWatches'];
      toy.write(LOCK, JSON.stringify(edited));
      for (const name of ['remove-nodes', 'reconfigure-control-plane']) toy.on(name, WRITE_JOURNAL);
    });

    it('waits for another runbook and its host updates, and comes with the next apply', async () => {
      toy.edit({ workers: [1], motd: 'hello' });
      const first = await apply();
      expect(first).toMatchObject({ code: 2, installed: ['m0', 'w1'], out: saying('new defaults have waited') });
      expect(ranRunbooks()).toEqual(['remove-nodes']);
      expect(await apply()).toMatchObject({ code: 0, open: [] });
      expect(ranRunbooks()).toEqual(['reconfigure-control-plane']);
    });

    it('does not block a manifest while the cluster is too unhealthy for its runbook', async () => {
      await powerOff('disk-full');
      toy.edit({ toolImage: 'registry.example.org/curl:8.15.0' });
      expect(await apply()).toMatchObject({ out: saying('wait for a later apply') });
      expect(await cluster.admin('get cronjobs --namespace kube-system --output json')).toContain('curl:8.15.0');
      expect(ranRunbooks()).toEqual([]);
    });
  });

  it('reads what an adopted cluster runs with, and does not harden it or move its backup', async () => {
    const create = (kind: string, metadata: object, spec: object) =>
      cluster.admin('create -f -', { apiVersion: kind === 'Pod' ? 'v1' : 'batch/v1', kind, metadata, spec });
    const containers = [
      { name: 'one', image: 'one', command: ['one', '--cluster-signing-cert-file=/etc/kubernetes/pki/ca.crt'] },
    ];
    const components = ['kube-apiserver', 'kube-controller-manager'];
    for (const name of components)
      await create('Pod', { name, namespace: 'kube-system', labels: { component: name } }, { containers });
    const jobTemplate = { spec: { template: { spec: { containers, restartPolicy: 'Never' } } } };
    const job = { name: 'etcd-backup', namespace: 'default', labels: { 'app.kubernetes.io/name': 'etcd-backup' } };
    await cluster.admin('delete cronjob etcd-backup --namespace kube-system --ignore-not-found');
    await create('CronJob', job, { schedule: '0 0 * * *', jobTemplate });
    toy.on('reconfigure-control-plane', WRITE_JOURNAL);
    try {
      expect(await apply('--overwrite-edits')).toMatchObject({ code: 0, out: saying('runs without these settings') });
      const { fields, objects } = JSON.parse(toy.read(LOCK)).clusters.toy;
      expect(Object.keys(fields).filter((key) => /hardening|clientCa|signingCa/.test(key))).toEqual([
        'kubeadm signingCa',
      ]);
      expect(Object.keys(objects).filter((key) => key.startsWith('CronJob/'))).toEqual(['CronJob/etcd-backup']);
      expect(toy.read('kvorum.out/toy/hosts/w1/install.sh')).not.toContain('serverTLSBootstrap');
    } finally {
      await cluster.admin(`delete pods ${components.join(' ')} --namespace kube-system --force`);
      await cluster.admin('delete cronjob etcd-backup --namespace default');
    }
  });

  describe('a secret in a file', () => {
    const differs = (text: string) =>
      ['m0', 'w1', 'w2'].forEach((name) => toy.write(`hosts/${ADDRESSES[name as Name]}.diff`, text));

    beforeEach(async () => {
      toy.edit({ token: true });
      toy.write('token', 'first-token');
      differs('/etc/token\n');
      expect(await apply()).toMatchObject({ code: 0 });
    });

    it('is delivered when its value changes, and a stale copy needs --overwrite-edits', async () => {
      expect(await apply()).toMatchObject({ code: 0, installed: [] });
      toy.write('token', 'second-token');
      const rotated = await apply();
      expect(rotated).toMatchObject({ code: 0, installed: ['m0', 'w1', 'w2'], out: saying('~ host w1  /etc/token') });
      expect(rotated.out + toy.read(LOCK)).not.toMatch(/second-token|[0-9a-f]{32}/);

      toy.write('token', 'first-token');
      expect(await apply()).toMatchObject({ code: 2, installed: [], out: saying('has an earlier value') });
      toy.edit({ motd: 'hello' });
      expect(await apply()).toMatchObject({ code: 1, installed: [], err: saying('add --overwrite-edits') });
      expect(await apply('--overwrite-edits')).toMatchObject({ code: 0, installed: ['m0', 'w1', 'w2'] });
    });

    it('stays on a host on which somebody has changed it', async () => {
      toy.write('token', 'second-token');
      toy.write(`hosts/${ADDRESSES.w2}.edited`, '/etc/token\n');
      expect(await apply()).toMatchObject({ code: 2, installed: [], out: saying('w2  /etc/token was changed') });
    });

    it.each([
      ['although status reports that edit', '/etc/token', ['m0', 'w1', 'w2']],
      ['unless status reports another file', '/etc/hosts', []],
      ['or one whose name only begins like it', '/etc/token2', []],
    ])('is overwritten with consent, %s', async (_, path, installed) => {
      const message = `${path} differs from what was delivered`;
      const finding = {
        id: 'file-changed',
        severity: 'problem',
        hosts: ['w2'],
        subject: path,
        message,
        repair: { runbooks: [] },
      };
      const report = `echo '${JSON.stringify({ findings: [finding] })}'; exit 4`;
      toy.on('status', `grep -q '^install ' '${toy.at('hosts/log')}' || { ${report}; }`);
      toy.write('token', 'second-token');
      toy.write(`hosts/${ADDRESSES.w2}.edited`, '/etc/token\n');
      expect(await apply('--overwrite-edits')).toMatchObject({ code: installed.length > 0 ? 0 : 1, installed });
    });

    it('reaches a worker that was down with the next apply', async () => {
      await powerOff();
      toy.write('token', 'second-token');
      expect(await apply()).toMatchObject({ installed: ['m0', 'w2'], out: saying('host could not be compared') });
      await powerOn('w1');
      differs('');
      toy.write(`hosts/${ADDRESSES.w1}.diff`, '/etc/token\n');
      expect(await apply()).toMatchObject({ code: 0, installed: ['w1'] });
    });
  });

  it('reverts an unfinished host update from a checkout that has no journal, once', async () => {
    await interruptAndRevert();
    rmSync(toy.at(JOURNAL));
    expect(await apply()).toMatchObject({ code: 0, out: saying('Another checkout'), installed: ['m0', 'w1', 'w2'] });
    expect(await apply()).toMatchObject({ code: 0, out: saying('nothing changes'), installed: [] });
  });

  describe('a worker that does not answer', () => {
    it('keeps its row through a new worker, a flag, a file and kubelet settings, and then catches up', async () => {
      await powerOff();
      await powerOn('w3', 'empty');
      // With the masters alone in /etc/hosts, a new worker would change no other.
      toy.edit({ workers: [1, 2, 3], hostsFile: 'all' });
      const skipping = { code: 2, installed: ['m0', 'w2', 'w3'], open: [saying('w1')] };
      const added = await apply();
      expect(added).toMatchObject(skipping);
      expect(added.out.match(/w1: it does not answer/g)).toHaveLength(1);
      expect(added.out).toMatch(/Once they are back, run apply again:\n.*w1/);
      expect(added.out).not.toMatch(/has settled|kvorum accept/);
      await powerOn('w3');
      toy.edit({ ...FLAG, motd: 'hello', kubelet: { maxPods: 50 } });
      toy.on('reconfigure-control-plane', WRITE_JOURNAL);
      expect(await apply()).toMatchObject(skipping);
      expect(toy.ran()).toContain('reconfigure-control-plane');
      await expectCatchUp();
    });

    it('has nothing to catch up on after a revert, and is still reported', async () => {
      await powerOff();
      toy.edit({ motd: 'hello' });
      expect(await apply()).toMatchObject({ code: 2 });
      toy.edit({ motd: undefined });
      expect(await apply()).toMatchObject({ code: 4, installed: ['m0', 'w2'], open: [] });
    });

    it.each(['this', 'another'])('catches up on the revert of an unfinished run in %s checkout', async (checkout) => {
      await interruptAndRevert();
      if (checkout === 'another') rmSync(toy.at(JOURNAL));
      await powerOff();
      expect(await apply()).toMatchObject({ code: 2, out: saying('a missed update'), open: [saying('w1')] });
      await expectCatchUp();
      expect(toy.read(LOCK)).not.toContain('a missed update');
    });

    it("gets its zone as a label at once, and keeps the row for its kubelet's flags", async () => {
      const zones = () => cluster.admin('get nodes w1 w2 -o jsonpath={.items[*].metadata.labels}');
      await powerOff();
      toy.edit({ zone: 'rack-1' });
      expect(await apply()).toMatchObject({ code: 2, open: ['machine w1'] });
      expect((await zones()).match(/zone":"rack-1/g)).toHaveLength(2);
      await expectCatchUp();
      toy.edit({ zone: undefined });
      expect(await apply()).toMatchObject({ code: 0, installed: ['m0', 'w1', 'w2'], open: [] });
      expect(await zones()).not.toContain('zone');
    });

    it.each([
      ['an upgrade', { version: '1.34.4' }, []],
      ['a new worker, if the cluster has another problem', { workers: [1, 2, 3] }, ['disk-full']],
      ['a new file, if a webhook has no Pod', { motd: 'hello' }, ['webhook-unavailable']],
    ])('stops %s', async (_, change, findings) => {
      await powerOff(...findings);
      toy.edit(change);
      expect(await apply()).toMatchObject({ code: 1, err: saying('the cluster is not healthy'), installed: [] });
    });

    it('does not stop the new worker that the Pod of a webhook needs', async () => {
      await powerOff('webhook-unavailable');
      await powerOn('w3', 'empty');
      toy.write('hosts/join.hook', 'rm "$HOSTS/../on-status"');
      toy.edit({ workers: [1, 2, 3] });
      expect(await apply()).toMatchObject({ code: 0, installed: ['m0', 'w2', 'w3'] });
    });

    it('is not recorded if it is new', async () => {
      toy.edit({ workers: [1, 2, 3] });
      expect(await apply()).toMatchObject({ code: 2, open: [saying('w3')] });
      expect(Object.keys(JSON.parse(toy.read(LOCK)).clusters.toy.hosts)).toEqual(['m0', 'w1', 'w2']);
    });

    it('differs from a master, which stops the run, and is reported once', async () => {
      rmSync(toy.at(`hosts/${ADDRESSES.m0}`));
      toy.edit({ motd: 'hello' });
      const { code, out, err, installed } = await apply();
      expect([code, installed, (out + err).match(/m0: cannot run commands/g)?.length]).toEqual([1, [], 1]);
    });
  });

  describe('a CA that was renewed', () => {
    const deliveries = () => toy.ran().filter((step) => step.startsWith('deliver-ca')).length;
    const deliverBy = (script = '') =>
      toy.on('deliver-ca', `echo END plan > kvorum.out/toy/runbooks/deliver-ca.journal; ${script}`);

    it('is delivered once, before the plan, to hosts that stay members', async () => {
      signCaAgain(toy.at('secrets'), 'ca', -1, 4000);
      toy.edit({ motd: 'hello' });
      expect((await kvorum('apply --dry-run')).out).toContain('deliver-ca.sh');
      toy.on('deliver-ca', 'exit 20');
      expect([await apply(), deliveries()]).toMatchObject([{ code: 1, installed: [] }, 1]);
      deliverBy();
      expect([await apply(), deliveries()]).toMatchObject([{ code: 0, installed: ['m0', 'w1', 'w2'], open: [] }, 1]);
      const again = await apply();
      expect([again.code, deliveries(), again.out + again.err]).toEqual([0, 0, expect.not.stringContaining('KV8517')]);
    });

    it('is delivered after a question, although the API is down until then', async () => {
      const kubeconfig = 'home/.kvorum/toy.conf';
      signCaAgain(toy.at('secrets'), 'ca', -1, 4000);
      toy.write('working.conf', toy.read(kubeconfig));
      toy.write(kubeconfig, toy.read(kubeconfig).replace(/(https:\/\/127\.0\.0\.1):\d+/, '$1:1'));
      deliverBy(`cp working.conf ${kubeconfig}`);
      toy.hasTerminal = true;
      expect(await kvorum('apply', 'yes\n')).toMatchObject({
        code: 0,
        out: expect.stringContaining('Recorded the cert'),
      });
      expect(deliveries()).toBe(1);
    });

    it('is delivered to a host that has missed it', async () => {
      const findings = [
        { id: 'ca-undelivered', severity: 'problem', hosts: ['w1'], message: '', repair: { runbooks: [] } },
      ];
      toy.on('status', `echo '${JSON.stringify({ findings })}'; exit 4`);
      deliverBy('rm on-status');
      expect([(await apply()).code, deliveries()]).toEqual([0, 1]);
    });
  });

  describe('the control plane', () => {
    const RUNBOOK = 'reconfigure-control-plane';
    const journal = (name: string) => `kvorum.out/toy/runbooks/${name}.journal`;
    const hasRolledBack = () => toy.ran().some((step) => step.startsWith(RUNBOOK));

    async function interrupt(change: object, runbook: string): Promise<void> {
      toy.edit(change);
      toy.on(runbook, `echo 'now begins configuration' > ${journal(runbook)}; exit 30`);
      expect(await apply()).toMatchObject({ code: 1, err: saying('exited with 30') });
      toy.edit(Object.fromEntries(Object.keys(change).map((key) => [key, undefined])));
      toy.ran();
    }

    /** status.sh has this finding until the runbook has run. */
    function report(id: string): void {
      const findings = [{ id, severity: 'problem', hosts: [], message: id, repair: { runbooks: [] } }];
      toy.on('status', `echo '${JSON.stringify({ findings })}'; exit 4`);
      toy.on(RUNBOOK, `echo END plan > ${journal(RUNBOOK)}; rm on-status`);
      toy.ran();
    }

    it('is rolled back once after a revert, before the next change', async () => {
      await interrupt(FLAG, RUNBOOK);
      expect((await kvorum('apply --dry-run')).out).toContain(`${RUNBOOK}.sh`);
      report('component-starting');
      toy.edit({ motd: 'hello' });
      expect(await apply()).toMatchObject({ code: 0, installed: ['m0', 'w1', 'w2'], open: [] });
      expect(hasRolledBack()).toBe(true);
      expect([(await apply()).code, hasRolledBack()]).toEqual([0, false]);
    });

    it('is rolled back from a checkout that has no journal', async () => {
      report('control-plane-unfinished');
      expect([(await apply()).code, hasRolledBack()]).toEqual([0, true]);
    });

    it('loses manual edits only on a terminal', async () => {
      report('control-plane-differs');
      expect([(await apply()).code, hasRolledBack()]).toEqual([4, false]);
      toy.hasTerminal = true;
      expect([(await kvorum('apply', 'yes\n')).code, hasRolledBack()]).toEqual([0, true]);
    });

    it('must finish an upgrade that has begun', async () => {
      await interrupt({ version: '1.34.4' }, 'upgrade-kubernetes');
      expect(await apply()).toMatchObject({ code: 1, err: saying('must be finished first') });
      toy.edit({ version: '1.34.4' });
      expect(await apply()).toMatchObject({ err: saying('exited with 30') });
    });
  });
});
