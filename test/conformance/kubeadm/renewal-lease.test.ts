/** The Lease with which masters renew their certificates one at a time, on a real API server. */
import { dirname } from 'node:path';

import { BashSource } from '../../../lib/core/output/bash-source';
import source from '../../../lib/kubeadm/hosts/certificate-renewal.sh';
import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { must } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';

const BASH = new BashSource(source);

describeConformance('the Lease of the certificate renewal', { judges: apiServerJudges }, () => {
  let server: ApiServer;
  beforeAll(async () => {
    server = await ApiServer.start();
    await server.createNamespace('renewal');
  });
  afterAll(() => server.stop());

  const on = (host: string, command: string): Promise<string> => {
    const script = [
      `host=${host} lease=renewal lease_seconds=1800`,
      'kube() { kubectl --request-timeout=5m --namespace=renewal "$@"; }',
      ...['take_lease', 'release_lease'].map((name) => BASH.definition(name)),
      command,
    ];
    const env = { KUBECONFIG: server.kubeconfig, PATH: `${dirname(judge('kubectl'))}:${process.env.PATH}` };
    return must('bash', ['-euc', script.join('\n')], { env: { ...env, HOME: server.folder } });
  };

  /** Three masters claim it at once. Returns the only one that gets it. */
  async function race(): Promise<string> {
    const hosts = ['m1', 'm2', 'm3'];
    const answers = await Promise.all(hosts.map((host) => on(host, 'take_lease || take_lease')));
    const winner = hosts[answers.indexOf('')]!;
    expect(answers).toEqual(hosts.map((host) => (host === winner ? '' : `${winner}\n`)));
    return winner;
  }

  it('has one holder, who can resume, until it is released or expires', async () => {
    const first = await race();
    expect(await on(first, 'take_lease')).toBe('');
    expect(await on('m4', 'release_lease; take_lease')).toBe(`${first}\n`);
    await on(first, 'release_lease');
    await race();
    await on('m1', `kube patch lease renewal --patch '{"spec": {"renewTime": "2020-01-01T00:00:00.000000Z"}}'`);
    expect(await on('m4', 'take_lease')).toBe('');
    expect(await on('m1', 'take_lease')).toBe('m4\n');
  });
});
