/** The checks for components that get nothing from the API, on real sockets and on the log of a real scheduler. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { FIND_PROXY_FAILURE, READ_FAILING_REQUESTS } from '../../../lib/runbooks/status/questions/api-contact';
import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { must, until } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { write } from '../../lab/files';
import { freshFolder } from '../../support/folders';
import { mustKubectl } from './real-kubectl';

describeConformance('contact with the API', { judges: [...apiServerJudges, 'kube-scheduler'] }, () => {
  const folder = freshFolder();
  const bash = (code: string): Promise<string> =>
    must('bash', ['-euo', 'pipefail', '-c', code], { env: { TZ: 'UTC' } });
  let server: ApiServer;
  let url: URL;

  beforeAll(async () => {
    server = await ApiServer.start();
    url = new URL(await mustKubectl(server, 'config view -o jsonpath={.clusters[0].cluster.server}'));
  });
  afterAll(() => server.stop());

  it.each([
    { isConnected: false, serverAnswers: false, fails: true },
    { isConnected: false, serverAnswers: true, fails: false },
    { isConnected: true, serverAnswers: false, fails: false },
  ])('kube-proxy: %j', async ({ isConnected, serverAnswers, fails }) => {
    // Nothing can listen on port 0.
    write(join(folder(), 'kubeconfig.conf'), `    server: ${serverAnswers ? url.origin : 'https://127.0.0.1:0'}\n`);
    // The shell stands for kube-proxy, which would change the machine's firewall.
    const output = await bash(`${FIND_PROXY_FAILURE.replace('/var/lib/kube-proxy', folder())}
      pgrep() { echo $$; }
      ${isConnected ? `exec 3<> /dev/tcp/${url.hostname}/${url.port}` : ''}
      find_proxy_failure`);
    expect(output).toMatch(fails ? /its server https:\/\/127.0.0.1:0 does not answer/ : /^$/);
  });

  /** Runs a scheduler until its log matches, and stores that log as a container runtime does. */
  async function runScheduler(kubeconfig: string, file: string, end: RegExp): Promise<void> {
    const scheduler = spawn(judge('kube-scheduler'), [`--kubeconfig=${kubeconfig}`, '--secure-port=0']);
    const closed = once(scheduler, 'close');
    let log = '';
    scheduler.stderr.setEncoding('utf8').on('data', (text: string) => (log += text));
    try {
      await until(`the scheduler logs ${end}`, () => Promise.resolve(end.test(log)));
    } finally {
      scheduler.kill('SIGKILL');
      await closed;
    }
    const lines = log.replace(/^(?=.)/gm, `${new Date().toISOString()} stderr F `);
    write(join(folder(), 'kube-system_kube-scheduler-m_1/kube-scheduler', file), lines);
  }

  it('finds a rejected scheduler, until it has restarted with valid credentials', async () => {
    const read = () => bash(`${READ_FAILING_REQUESTS.replace('/var/log/pods', folder())}\nread_failing_requests`);
    const rejected = join(folder(), 'scheduler.conf');
    write(rejected, readFileSync(server.kubeconfig, 'utf8').replace(/token"?: *"?/, '$&wrong'));
    await runScheduler(rejected, '0.log', /Unauthorized.*\n[^]*Unauthorized/);
    expect(await read()).toMatch(/^rejected-kube-scheduler .*Unauthorized/);
    await runScheduler(server.kubeconfig, '1.log', /acquired lease/i);
    expect(await read()).toBe('');
  });
});
