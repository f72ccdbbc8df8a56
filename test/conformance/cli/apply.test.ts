/** The command itself, with steps that only note that they ran. The lab and the deep tier run it with the real steps. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

import { apiServerJudges } from '../../judges/kubernetes/apiserver';
import { kubectl } from '../../judges/kubernetes/kubectl';
import { describeConformance, judge } from '../../judges/shared';
import { modeOf } from '../../support/folders';
import { itAtLength } from '../../support/seed';
import { LOCK, pull, ToyCluster } from './toy-cluster';
import type { ToyProject } from './toy-project';

const BLOCK = 'touch blocked; while [ -e blocked ]; do sleep 0.1; done';
const SUCCESS = { code: 0, err: '' };
const saying = (text: string) => expect.stringContaining(text);
const FAILED_BACKUP = { id: 'scheduled-backup-failed', message: 'the storage is unreachable' };

/** A status.sh that has found problems. */
function reporting(...problems: readonly { id: string; message: string; runbooks?: readonly string[] }[]): string {
  const findings = problems.map(({ runbooks = [], ...rest }) => ({
    ...rest,
    severity: 'problem',
    hosts: [],
    repair: { runbooks },
  }));
  const text = problems.map(({ message }) => `! ${message}`).join('\n');
  return `if [ "$2" = --json ]; then echo '${JSON.stringify({ findings })}'; else echo '${text}'; fi; exit 4`;
}

describeConformance('kvorum apply', { judges: [...apiServerJudges, 'sops', 'age-keygen'] }, () => {
  let cluster: ToyCluster;
  let toy: ToyProject;
  const admin = (line: string) => cluster.admin(line);
  const valueOf = (name: string) => admin(`get configmap ${name} --ignore-not-found -o jsonpath={.data.value}`);
  const blocked = async (): Promise<void> => {
    while (!existsSync(toy.at('blocked'))) await sleep(50);
  };

  beforeAll(async () => void (cluster = await ToyCluster.start()));
  afterAll(() => cluster.stop());
  beforeEach(() => void (toy = cluster.checkout()));
  afterEach(() => cluster.reset());

  describe('a new cluster', () => {
    it('gets its manifests, a backup and a lock; then there is nothing to do', async () => {
      toy.on('is-up', '[ -e second-try ] || { touch second-try; exit 1; }');
      expect(await toy.kvorum('apply --yes')).toMatchObject({ code: 0, out: saying(`Commit ${LOCK}.`) });
      expect(toy.ran()).toEqual(['check', 'machines', 'create', 'is-up', 'is-up', 'back-up', 'status']);
      expect([await valueOf('one'), await toy.openRows()]).toEqual(['a', []]);
      const lock = toy.read(LOCK);
      expect(await toy.kvorum('apply')).toMatchObject({ code: 0, out: saying('nothing changes') });
      expect([toy.ran(), toy.read(LOCK)]).toEqual([['status'], lock]);
    });

    itAtLength('runs its scheduled backup, and shows why that fails', async () => {
      toy.edit({ isScheduled: true });
      toy.on('run-scheduled-backup', 'echo "$2: no such bucket"; exit 1');
      expect(await toy.kvorum('apply --yes')).toMatchObject({ code: 1, err: saying('--new-cluster: no such bucket') });
      toy.on('run-scheduled-backup');
      expect(await toy.kvorum('apply --yes')).toMatchObject(SUCCESS);
      expect(toy.ran().slice(-3)).toEqual(['back-up', 'run-scheduled-backup', 'status']);
    });

    it('is not started by --dry-run, nor without consent', async () => {
      const { code, out } = await toy.kvorum('apply --dry-run');
      expect([code, toy.ran()]).toEqual([0, []]);
      expect(out).toMatch(/\.\/step create\n[^]*kubectl apply --filename dist\/toy\.k8s\.yaml\n[^]*status\.sh\n$/);
      expect(await toy.kvorum('apply')).toMatchObject({ code: 1, err: saying('add --yes') });
      expect([toy.ran(), toy.read(LOCK)]).toEqual([['check'], '']);
    });

    itAtLength('is planned, created and compared with --app, in a repository without cdk8s.yaml', async () => {
      rmSync(toy.at('cdk8s.yaml'));
      toy.write('synth', '#!/bin/sh\nexec node main.cjs\n');
      expect(await toy.kvorum('apply --yes')).toMatchObject({ code: 1, err: saying('--app') });
      const { code, out } = await toy.kvorum('plan --app ./synth');
      expect(out).toMatch(/\+ master m0 +192.0.2.1\n +\+ ConfigMap default\/one\n[^]*2\. Step create/);
      expect([code, existsSync(toy.at('kvorum.out'))]).toEqual([1, false]);
      expect(await toy.kvorum('apply --yes --app ./synth')).toMatchObject(SUCCESS);
      expect(await toy.kvorum('plan -a ./synth')).toMatchObject({
        code: 0,
        out: expect.not.stringContaining('create'),
      });
      expect(await toy.kvorum('diff --app ./synth', { KUBECONFIG: cluster.server.kubeconfig })).toMatchObject(SUCCESS);
    });

    it('gets no machines if its infrastructure has a master that may have data', async () => {
      toy.edit({ listMasters: ['echo', 'm0'] });
      rmSync(toy.at('masters/192.0.2.1'), { recursive: true });
      const err = expect.stringMatching(/with --adopt\.\n.*still booting.*jump host.*\n$/);
      expect(await toy.kvorum('apply --yes')).toMatchObject({ code: 1, err });
      expect(toy.ran()).toEqual(['check']);
      toy.boot(1);
      expect(await toy.kvorum('apply')).toMatchObject({ code: 1, err: saying('add --yes') });
    });

    it('is not created while a master is silent', async () => {
      toy.edit({ replicas: 3 });
      toy.boot(2);
      expect(await toy.kvorum('apply --yes --wait 0.1')).toMatchObject({ code: 1, err: saying('192.0.2.3') });
      expect(toy.ran()).not.toContain('create');
    });

    itAtLength('waits for a person, whom --yes does not replace', async () => {
      toy.edit({ manual: true });
      expect(await toy.kvorum('apply --yes')).toMatchObject({ code: 1, err: saying('--done cables') });
      expect(toy.ran()).not.toContain('create');
      expect(await toy.kvorum('apply --yes --done cable')).toMatchObject({ code: 64, err: saying('mean cables') });
      expect(await toy.kvorum('apply --yes --done cables')).toMatchObject(SUCCESS);
    });

    itAtLength('may form itself when its hosts boot', async () => {
      toy.edit({ boots: true, replicas: 3 });
      toy.on('machines', toy.read('on-create'));
      toy.on('is-up', 'exit 1');
      expect(await toy.kvorum('apply --yes --wait 0.1')).toMatchObject({
        code: 1,
        err: saying('not true that it is up'),
      });
      toy.on('is-up');
      expect(await toy.kvorum('apply --yes')).toMatchObject({ code: 0, out: saying('It is continued') });
    });

    it('is continued after a failure, also from another machine', async () => {
      toy.on('create', `${toy.read('on-create')}; echo 'disk on fire'; exit 7`);
      const { code, err } = await toy.kvorum('apply --yes');
      expect(err).toMatch(
        /step create .* exited with 7\n.*apply\.log\.\n {2}disk on fire\n.*run the same command again.*\n {2}npx kvorum apply --yes\n$/,
      );
      expect([code, toy.ran().at(-1), toy.read(LOCK)]).toEqual([1, 'create', '']);
      const other = cluster.checkout();
      expect(await other.kvorum('apply --yes')).toMatchObject({ code: 0, out: saying('It is continued') });
      expect(other.ran()).toContain('create');
      expect(await toy.kvorum('apply --yes')).toMatchObject({ code: 1, out: saying('another run has finished it') });
    });

    it('is never created twice: without its lock it is adopted, if the operator says so', async () => {
      await toy.create();
      rmSync(toy.at(LOCK));
      expect(await toy.kvorum('apply --yes')).toMatchObject({ code: 1, err: saying('with --adopt') });
      toy.edit({ replicas: 3 });
      expect(await toy.kvorum('apply --yes --adopt')).toMatchObject({ code: 1, err: saying('and the program 3') });
      expect([toy.ran(), toy.read(LOCK)]).toEqual([[], '']);
      toy.edit({ replicas: 1, maps: { one: 'b' } });
      for (const output of ['dist', 'kvorum.out']) rmSync(toy.at(output), { recursive: true });
      expect(await toy.kvorum('apply --yes --adopt')).toMatchObject({
        ...SUCCESS,
        out: expect.not.stringContaining('deletion'),
      });
      expect([toy.ran(), await valueOf('one'), await toy.openRows()]).toEqual([['status'], 'b', []]);
    });

    itAtLength('keeps its manifests as open rows with --skip-manifests', async () => {
      expect(await toy.kvorum('apply --yes --skip-manifests')).toMatchObject(SUCCESS);
      expect([await valueOf('one'), await toy.openRows()]).toEqual(['', [saying('one')]]);
    });

    it('must be named in a program with several', async () => {
      toy.edit({ clusters: ['toy', 'other'] });
      expect(await toy.kvorum('apply --yes')).toMatchObject({ code: 64, err: saying('name one: other, toy') });
      expect(await toy.kvorum('apply toy --yes')).toMatchObject(SUCCESS);
      expect(Object.keys(JSON.parse(toy.read(LOCK)).clusters)).toEqual(['toy']);
      toy.edit({ layout: 'FILE_PER_APP', sharesFolder: true });
      expect(await toy.kvorum('apply toy --yes')).toMatchObject({ code: 1, err: saying('objects of another cluster') });
    });
  });

  describe('a change', () => {
    beforeEach(() => toy.create());

    itAtLength('runs only the steps that deliver it', async () => {
      toy.edit({ maps: { one: 'b' }, tidies: true });
      expect(await toy.kvorum('apply --yes')).toMatchObject(SUCCESS);
      expect([toy.ran(), await valueOf('one')]).toEqual([['status'], 'b']);
      await admin('delete configmap one');
      const again = await toy.kvorum('apply --yes --all-steps');
      expect(again).toMatchObject({
        ...SUCCESS,
        out: expect.stringMatching(/^toy .*: the program matches the lock$/m),
      });
      expect([toy.ran(), await valueOf('one')]).toEqual([['check', 'status', 'machines', 'tidy', 'status'], 'b']);
    });

    itAtLength('is not made from a stale checkout, which is told what it would have undone', async () => {
      const stale = cluster.checkout();
      toy.edit({ size: 5 });
      expect(await toy.kvorum('apply --yes')).toMatchObject(SUCCESS);
      stale.edit({ maps: { one: 'b' } });
      const { code, err } = await stale.kvorum('apply --yes');
      expect(err).toMatch(/is stale.*\n.*undone.*\n {2}~ terraform toy +size +5 -> 1\nPull first/);
      expect([code, await valueOf('one')]).toEqual([1, 'a']);
      pull(stale, toy);
      expect(await stale.kvorum('apply --yes')).toMatchObject(SUCCESS);
      expect(await valueOf('one')).toBe('b');
    });

    it('is shown with the live differences that it overwrites, and of secrets only with names', async () => {
      toy.edit({ maps: { one: 'a', two: 'a' }, secret: {}, secretMap: true });
      expect(await toy.kvorum('apply --yes')).toMatchObject({ code: 0, out: expect.not.stringContaining('also') });
      await admin('patch configmap two -p {"data":{"value":"by-hand"}}');
      const idle = await toy.kvorum('apply --yes');
      expect(idle.out).toMatch(/stay as they are without --all-steps.*\n.*default\/two/);
      toy.edit({ maps: { one: 'b', two: 'a' } });
      const { out } = await toy.kvorum('apply', { WORD: 'hunter-3' });
      expect(/also changes.*\n([^]*?)\n\n/.exec(out)![1]!.trim().split(/\n +/).sort()).toEqual([
        '~ ConfigMap default/two  data.value  by-hand -> a',
      ]);
      expect(out).toContain(
        'delivered:\n  ~ Secret default/word  data.word\n  ~ ConfigMap default/greeting  data.value\n',
      );
      toy.edit({ secretMap: false, maps: { greeting: 'plain' } });
      expect(await toy.kvorum('apply --dry-run')).toMatchObject(SUCCESS);
      expect(await toy.kvorum('accept')).toMatchObject(SUCCESS);
      const later = await toy.kvorum('apply');
      expect(later.out).toContain('~ ConfigMap default/greeting\n');
      expect(idle.out + out + later.out).not.toMatch(/hunter|aHVudGVy/);
    });

    it('is recorded as far as its steps have succeeded', async () => {
      toy.edit({ size: 2, maps: { one: 'a', 'no name': 'b' } });
      expect(await toy.kvorum('apply --yes --skip-server-check')).toMatchObject({ code: 1, err: saying('step apply') });
      expect(await toy.openRows()).toEqual([saying('no name')]);
    });

    itAtLength('stops at a failed step, and runs that step again even if the edit is reverted', async () => {
      toy.edit({ size: 2, maps: { one: 'b' } });
      toy.on('machines', 'exit 1');
      expect(await toy.kvorum('apply --yes')).toMatchObject({ code: 1 });
      expect([await valueOf('one'), (await toy.openRows()).length, toy.ran().at(-1)]).toEqual(['a', 2, 'machines']);
      toy.edit({ size: 1, maps: { one: 'a' } });
      toy.on('machines');
      expect(await toy.kvorum('apply --yes')).toMatchObject(SUCCESS);
      expect(toy.ran()).toContain('machines');
    });

    it('deletes nothing, and records a removed object once it is gone', async () => {
      toy.edit({ maps: { two: 'b' } });
      const command = 'delete configmap one --namespace default';
      expect(await toy.kvorum('apply --yes')).toMatchObject({ code: 2, out: saying(`kubectl ${command}\n`) });
      expect([await valueOf('one'), await toy.openRows()]).toEqual(['a', [saying('one')]]);
      await admin(command);
      expect(await toy.kvorum('apply --yes')).toMatchObject(SUCCESS);
      expect(await toy.openRows()).toEqual([]);
    });

    itAtLength('leaves the manifests open with --skip-manifests', async () => {
      toy.edit({ size: 2, maps: { one: 'b' } });
      expect(await toy.kvorum('apply --yes --skip-manifests')).toMatchObject(SUCCESS);
      expect([await valueOf('one'), await toy.openRows()]).toEqual(['a', [saying('one')]]);
    });

    itAtLength('is preceded by all checks, which are reported together', async () => {
      toy.edit({ size: 2, needs: ['no-docker|no-podman', 'no-sh|sh'] });
      toy.on('check', 'echo no quota; exit 1');
      rmSync(toy.at('masters/192.0.2.1'), { recursive: true });
      const { code, out, err } = await toy.kvorum('apply --yes --context nowhere');
      expect([code, toy.ran()]).toEqual([1, ['check', 'status']]);
      expect(err.split('\n- ').slice(1)).toEqual(
        ['no-docker or no-podman', 'No route to host', 'the check of the step machines', 'context nowhere'].map(saying),
      );
      expect((out + err).match(/no quota/g)).toHaveLength(1);
    });

    it('does not reach a cluster with other masters, or another CA', async () => {
      const env = { KUBECONFIG: cluster.server.kubeconfig };
      toy.edit({ maps: { one: 'b' } });
      toy.write('masters/192.0.2.1/etc/kubernetes/pki/ca.crt', 'THEIR-CA\n');
      expect(await toy.kvorum('apply --yes', env)).toMatchObject({ code: 1, err: saying('its CA differs') });
      toy.write('masters/192.0.2.1/etc/kubernetes/pki/ca.crt', 'OUR-CA\n');
      const lock = toy.read(LOCK);
      const program = toy.read('main.cjs');
      toy.write(LOCK, lock.replaceAll('192.0.2.', '198.51.100.'));
      toy.write('main.cjs', program.replaceAll('192.0.2.', '198.51.100.'));
      expect(await toy.kvorum('apply --yes --all-steps', env)).toMatchObject({
        code: 1,
        err: saying('none of the masters'),
      });
      toy.write('main.cjs', program);
      expect(await valueOf('one')).toBe('a');
      toy.write(LOCK, lock);
      expect(await toy.kvorum('apply --yes', env)).toMatchObject(SUCCESS);
    });

    it('stays with its context when somebody chooses another', async () => {
      toy.write('config', readFileSync(cluster.server.kubeconfig, 'utf8'));
      toy.edit({ size: 2, maps: { one: 'b' } });
      toy.on('machines', 'kubectl --kubeconfig config config unset current-context');
      expect(await toy.kvorum('apply --yes', { KUBECONFIG: toy.at('config') })).toMatchObject(SUCCESS);
      expect(await valueOf('one')).toBe('b');
    });

    it('is stopped by an unhealthy cluster only if it is risky', async () => {
      toy.on('status', reporting({ id: 'disk-full', message: 'its disk is full. Run ./free-space.sh' }, FAILED_BACKUP));
      toy.edit({ maps: { one: 'b' } });
      expect(await toy.kvorum('apply --yes --wait 0.1')).toMatchObject({ code: 4, out: saying('disk is full') });
      expect(await toy.openRows()).toEqual([]);
      toy.edit({ size: 2 });
      expect(await toy.kvorum('apply --yes')).toMatchObject({ code: 1, err: saying('Run ./free-space.sh') });
      expect(toy.ran()).not.toContain('machines');
    });

    itAtLength('gets as long to settle as --wait says', async () => {
      toy.on('status', `[ -e settled ] || { touch settled; exit 4; }`);
      toy.edit({ maps: { one: 'b' } });
      const waiting = saying('settled, for at most 900 s');
      expect(await toy.kvorum('apply --yes --wait 900')).toMatchObject({ code: 0, out: waiting });
    });

    itAtLength('is not stopped by a failed scheduled backup, and delivers the Secret that fixes it', async () => {
      toy.on('status', reporting(FAILED_BACKUP));
      toy.edit({ size: 2, secret: {} });
      expect(await toy.kvorum('apply --yes')).toMatchObject({ code: 0, out: saying(`! ${FAILED_BACKUP.message}`) });
      expect([await toy.openRows(), await admin('get secrets -o name')]).toEqual([[], 'secret/word\n']);
    });

    it('may repair an unhealthy cluster, and --yes does not answer its runbook', async () => {
      const journal = 'kvorum.out/toy/runbooks/scale-masters.journal';
      toy.on('scale-masters', `read -r typed; [ "$typed" = sure ] || exit 30; echo END abc > ${journal}; rm on-status`);
      toy.edit({ replicas: 3 });
      toy.boot(2, 3);
      toy.on('status', reporting({ id: 'disk-full', message: 'a log mentions ./scale-masters.sh' }));
      expect(await toy.kvorum('apply --yes')).toMatchObject({ code: 1, err: saying('not healthy') });
      toy.on(
        'status',
        reporting(FAILED_BACKUP, { id: 'master-unplanned', message: 'any', runbooks: ['scale-masters'] }),
      );
      expect(await toy.kvorum('apply --yes')).toMatchObject({ code: 1, err: saying('exited with 30') });
      expect(await toy.openRows()).toContain('masters');
      expect(await toy.kvorum('apply --yes', {}, 'sure\n')).toMatchObject(SUCCESS);
      expect(JSON.parse(toy.read(LOCK)).clusters.toy).toMatchObject({ masters: 3, accepted: { plan: 'abc' } });
      expect([await toy.openRows(), toy.read(journal)]).toEqual([[], '']);
    });

    it('excludes a second run, from the same folder or another machine', async () => {
      const other = cluster.checkout();
      for (const project of [toy, other]) project.edit({ size: 2 });
      toy.on('machines', BLOCK);
      const first = toy.start('apply --yes');
      await blocked();
      const seconds = [await toy.kvorum('apply --yes'), await other.kvorum('apply --yes')];
      rmSync(toy.at('blocked'));
      expect(await first.ended).toMatchObject(SUCCESS);
      const refusal = { code: 1, err: expect.stringMatching(`another .* is running.* process ${first.process.pid}`) };
      expect(seconds).toMatchObject([refusal, refusal]);
      expect(other.ran()).not.toContain('machines');
    });

    it('is continued after a kill, once the last command of the killed run has ended', async () => {
      toy.edit({ size: 2 });
      toy.on('machines', `${BLOCK}; echo ended >> ran`);
      const first = toy.start('apply --yes');
      await blocked();
      first.process.kill('SIGKILL');
      await first.ended;
      toy.on('machines');
      const second = toy.start('apply --yes');
      while (!toy.read('kvorum.out/toy/apply.log').includes('killed run') && second.process.exitCode === null)
        await sleep(50);
      rmSync(toy.at('blocked'));
      expect(await second.ended).toMatchObject({ code: 0, out: saying('killed run') });
      expect(toy.ran().filter((step) => ['machines', 'ended'].includes(step))).toEqual([
        'machines',
        'ended',
        'machines',
      ]);
    });

    it('names the command that continues it after Ctrl-C', async () => {
      toy.edit({ size: 2 });
      toy.on('machines', BLOCK);
      const { process, ended } = toy.start('apply --yes');
      await blocked();
      process.kill('SIGINT');
      expect((await ended).out).toContain('Interrupted. To continue, run:\n  npx kvorum apply --yes\n');
    });

    itAtLength('decrypts what sops has encrypted', async () => {
      const key = execFileSync(judge('age-keygen'), { encoding: 'utf8', stdio: 'pipe' });
      toy.edit({ secret: {}, recipients: key.match(/age1\w+/) });
      expect(await toy.kvorum('apply --yes', { SOPS_AGE_KEY: key })).toMatchObject(SUCCESS);
      expect((await toy.kvorum('apply')).out).toMatch(
        /nothing changes[^]*Secret default\/word: sops cannot decrypt it/,
      );
      expect(toy.read('dist/toy-secrets.sops.k8s.yaml')).toContain('ENC[');
      expect(atob(await admin('get secret word -o jsonpath={.data.word}'))).toBe('hunter-2-hunter');
    });

    it('shows no secret, even where kubectl quotes it', async () => {
      toy.edit({ secret: {} });
      expect(await toy.kvorum('apply --yes')).toMatchObject({ code: 0, out: saying('secret/word created') });
      toy.edit({ secret: { immutable: 'maybe' } });
      const { code, out, err } = await toy.kvorum('apply --yes');
      const byHand = await kubectl(cluster.server.kubeconfig, ['apply', '-f', toy.at('dist/toy-secrets.k8s.yaml')]);
      expect([code, byHand.stderr]).toEqual([1, saying('hunter-2')]);
      expect(out + err + toy.read('kvorum.out/toy/apply.log')).not.toMatch(/hunter-2|aHVudGVy/);
      expect(modeOf(toy.at('kvorum.out/toy/apply.log'))).toBe('0600');
    });
  });
});
