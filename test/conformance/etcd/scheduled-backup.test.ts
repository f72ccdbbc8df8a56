/** Scheduled backups on a real API server. The tests set the statuses, because there is no controller and no kubelet. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';

import { prelude } from '../../../lib/core/output/prelude';
import { backupQuestions } from '../../../lib/runbooks/status/questions/questions';
import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { kubectl } from '../../judges/kubernetes/kubectl';
import { must, run, until } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { kubeadm, lab } from '../../kubeadm/clusters';
import { freshFolder } from '../../support/folders';
import { silentStderr } from '../../support/stderr';

silentStderr();

const LOG = 'etcd-backup: the restored store is empty';
const HOUR = 3600;

describeConformance('a scheduled backup', { judges: [...apiServerJudges, 'shellcheck'] }, () => {
  const folder = freshFolder();
  let server: ApiServer;
  let namespace = 'backups';
  beforeAll(async () => (server = await ApiServer.start()));
  afterAll(() => server.stop());
  beforeEach(async () => {
    await server.createNamespace((namespace += 's'));
    const app = ClusterApp.forTesting();
    lab(app, kubeadm({ toolImage: 'curlimages/curl:8.10.1' }), { namespace, etcd: { backup: {} } });
    const files = app.render();
    const textOf = (name: string) => String(files.find(({ path }) => path.endsWith(name))!.text);
    await admin('apply -f -', textOf('lab.k8s.yaml'));
    writeFileSync(join(folder(), 'run.sh'), textOf('/run-scheduled-backup.sh'));
    const wrapper = `#!/bin/sh
'${judge('kubectl')}' --kubeconfig='${server.kubeconfig}' --cache-dir='${server.folder}/kubectl' "$@" || exit
case "$*" in *' logs '*--container=verify*) echo '${LOG}' ;; esac`;
    writeFileSync(join(folder(), 'kubectl'), wrapper, { mode: 0o755 });
  });

  async function admin(line: string, input?: string): Promise<string> {
    const verdict = await kubectl(server.kubeconfig, ['-n', namespace, ...line.split(' ')], input);
    if (!verdict.accepted) throw new Error(verdict.stderr);
    return verdict.stdout.trim();
  }

  function setStatus(object: string, status: object): Promise<string> {
    return admin(
      `patch ${object} --subresource=status --type=merge -p ${JSON.stringify({ status }).replaceAll(' ', '\\u0020')}`,
    );
  }

  function finish(job: string, result: 'Complete' | 'Failed', inSeconds = 0): Promise<string> {
    const time = new Date(Date.now() + inSeconds * 1000).toISOString();
    const types = [result === 'Failed' ? 'FailureTarget' : 'SuccessCriteriaMet', result];
    const conditions = types.map((type) => ({ type, status: 'True', lastTransitionTime: time, message: 'the reason' }));
    return setStatus(`job/${job}`, {
      startTime: time,
      conditions,
      ...(result === 'Complete' && { completionTime: time }),
    });
  }

  async function addPod(job: string, states: Readonly<Record<string, object>>): Promise<void> {
    const { metadata, spec } = JSON.parse(await admin(`get job ${job} -o jsonpath={.spec.template}`));
    await admin('create serviceaccount default');
    await admin(
      'create -f -',
      JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { ...metadata, name: job }, spec }),
    );
    const initContainerStatuses = Object.entries(states).map(([name, state]) => ({ name, state }));
    await setStatus(`pod/${job}`, { initContainerStatuses });
  }

  function runScript(...args: readonly string[]) {
    return run('bash', ['run.sh', ...args], { cwd: folder(), env: { KVORUM_KUBECTL: './kubectl' } });
  }

  async function newJob(): Promise<string> {
    let name = '';
    await until(
      'there is a Job',
      async () => (name = await admin('get jobs -o jsonpath={.items[*].metadata.name}')) !== '',
    );
    return name;
  }

  /** What a master answers to status.sh, some seconds from now. */
  async function ask(inSeconds = 0): Promise<string | undefined> {
    const script = `set -uo pipefail
own() { ./kubectl "$@"; }
in_background() { "\${@:3}"; }
date() { if [ "$1" = +%s ]; then command date -d '${inSeconds} seconds' +%s; else command date "$@"; fi; }
${prelude('shorten_errors')}
${backupQuestions(folder())}`;
    const lines = await must('bash', ['-c', script], { cwd: folder() });
    return new RegExp(`^scheduled-backup ${namespace} etcd-backup (.*)`, 'm').exec(lines)?.[1];
  }

  it('shows the message of the container that failed, until a later run succeeds', async () => {
    const running = runScript();
    const job = await newJob();
    const exited = (exitCode: number) => ({ terminated: { exitCode, reason: exitCode === 0 ? 'Completed' : 'Error' } });
    await addPod(job, { prepare: exited(0), etcd: exited(143), verify: exited(1), store: { waiting: {} } });
    await finish(job, 'Failed');
    expect(await running).toMatchObject({
      code: 1,
      stderr: `The backup ${job} has failed: container verify: ${LOG}\n`,
    });
    await admin('create job again --from=cronjob/etcd-backup');
    expect(await ask()).toBe(`failed ${job} container verify: ${LOG}`);
    await finish('again', 'Complete', 5);
    expect(await ask()).toBeUndefined();
  });

  it('runs in a new cluster if a node is Ready', async () => {
    await must(judge('shellcheck'), [join(folder(), 'run.sh')]);
    expect(await runScript('--new-cluster')).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('was not tested'),
    });
    const status = { conditions: [{ type: 'Ready', status: 'True' }] };
    await admin('create -f -', JSON.stringify({ apiVersion: 'v1', kind: 'Node', metadata: { name: 'm0' }, status }));
    const running = runScript('--new-cluster');
    await finish(await newJob(), 'Complete');
    expect(await running).toMatchObject({ code: 0, stdout: expect.stringContaining('has succeeded'), stderr: '' });
  });

  it('says why its Pod cannot run, and deletes the Job', async () => {
    const running = runScript('--start-timeout', '0', '--cron-job', `${namespace}/etcd-backup`);
    await addPod(await newJob(), { prepare: { waiting: { message: 'secret "restic" not found' } } });
    expect(await running).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('cannot run: secret "restic" not found'),
    });
    expect(await admin('get jobs -o name')).toBe('');
  });

  it('takes its time limit from kvorum apply --wait', async () => {
    const running = run('bash', ['run.sh'], { cwd: folder(), env: { KVORUM_KUBECTL: './kubectl', KVORUM_WAIT: '1' } });
    await addPod(await newJob(), { prepare: { waiting: { message: 'the image is missing' } } });
    expect(await running).toMatchObject({ code: 1, stderr: expect.stringContaining('Timed out after 1 seconds') });
  });

  it('is reported after two missed runs, unless a run is in progress', async () => {
    expect([await ask(5 * HOUR), await ask(13 * HOUR)]).toEqual([undefined, expect.stringMatching(/^missed 2\S+Z$/)]);
    await admin('patch cronjob etcd-backup -p {"spec":{"suspend":true,"schedule":"@every\\u00205m"}}');
    expect(await ask(HOUR / 2)).toMatch(/^suspended /);
    await admin('create job slow --from=cronjob/etcd-backup');
    expect(await ask(HOUR / 2)).toBeUndefined();
  });

  it('is not reported for runs before its schedule was edited', async () => {
    const created = await admin('get cronjob etcd-backup -o jsonpath={.metadata.creationTimestamp}');
    // The API server sets both times, in whole seconds.
    await until('a second has passed', () => Promise.resolve(Date.now() > Date.parse(created) + 1000));
    await admin('patch cronjob etcd-backup --field-manager=editor -p {"spec":{"schedule":"@every\\u00205m"}}');
    const edited = await admin(
      'get cronjob etcd-backup -o jsonpath={.metadata.managedFields[?(@.manager=="editor")].time}',
    );
    expect(await ask(HOUR)).toBe(`missed ${edited}`);
  });

  it('is not reported for the Job and the age of a restored snapshot', async () => {
    await admin('create job restored --from=cronjob/etcd-backup');
    await finish('restored', 'Failed', 24 * HOUR);
    expect(await ask(25 * HOUR)).toBe('failed restored the reason');
    const oldData = join(folder(), 'replaced-restore-1-2-1');
    mkdirSync(oldData);
    await must('touch', ['-d', '24 hours', oldData]);
    expect([await ask(25 * HOUR), await ask(37 * HOUR)]).toEqual([
      undefined,
      expect.stringMatching(/^missed \S+:\d\dZ$/),
    ]);
  });
});
