/** The rights that new and running kubelets need, on a real API server: how status.sh checks them, and how they come back. */
import { dirname } from 'node:path';

import { hostStatus } from '../../../lib/kubeadm/runbooks/host-state/status';
import { NODE_BINDINGS } from '../../../lib/kubeadm/runbooks/join/node-bindings';
import { printDiscovery } from '../../../lib/kubeadm/runbooks/join/start-join';
import { BashFile } from '../../../lib/runbooks/bash-file';
import questions from '../../../lib/runbooks/status/questions/cluster.sh';
import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { must, until } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';

const RIGHTS = NODE_BINDINGS.map((line) => line.split(' ') as [right: string, name: string]);
const REVIEW = `host=master-1 workloads=''\nown() { kubectl "$@"; }\n${new BashFile(questions).lines('system_pods')}`;
const { afterwards } = hostStatus({ pki: '', endpoint: '', hasEtcd: true, hasInstaller: true, marks: {} });

describeConformance('the rights of kubelets', { judges: apiServerJudges }, () => {
  let server: ApiServer;
  beforeAll(async () => (server = await ApiServer.start()));
  afterAll(() => server.stop());

  function bash(...lines: readonly string[]): Promise<string> {
    const env = { KUBECONFIG: server.kubeconfig, PATH: `${dirname(judge('kubectl'))}:${process.env.PATH}` };
    return must('bash', ['-euo', 'pipefail', '-c', lines.join('\n')], { env: { ...env, HOME: server.folder } });
  }
  const review = (): Promise<string> => bash(REVIEW, 'review_rights');

  /** The authorizer learns of a change a moment later. */
  function expectDenied(...rights: readonly string[]): Promise<void> {
    return until(`exactly [${rights.join()}] is denied`, async () => {
      const denied = (await review()).match(/(?<=^denied )(bootstrap|approval|rotation)/gm) ?? [];
      return denied.toSorted().join() === rights.toSorted().join();
    });
  }

  const startJoin = (): Promise<string> => bash('kubeadm() { :; }', 'base64() { :; }', printDiscovery('', ''));

  /** Runs the real verdict, and the advice of its findings. It returns their IDs. */
  async function followAdvice(): Promise<string> {
    return bash(
      `work=${server.folder} admin_master=m masters='' workers='' own_kubectl=kubectl RANK_LATENT=0`,
      `cat > $work/m <<< '${await review()}'`,
      'declare -A answers=()',
      'as_command() { echo "$1"; }',
      'found() { bash -eo pipefail -c "${!#}" > /dev/null 2>&1 && echo -n "$1"; }',
      afterwards,
    );
  }

  it('a join restores all of them first', async () => {
    await expectDenied('bootstrap', 'approval', 'rotation');
    await startJoin();
    await expectDenied();
    expect(await followAdvice()).toBe('');
  });

  it.each(RIGHTS)('%s is missed without %s, and the advice restores it', async (right, name) => {
    await startJoin();
    await bash(`kubectl delete clusterrolebinding ${name}`);
    await expectDenied(right);
    expect(await followAdvice()).toBe(right === 'rotation' ? 'kubelet-rotation-denied' : 'join-denied');
    await expectDenied();
  });

  it('the advice also corrects a binding that has another role', async () => {
    await startJoin();
    const [, name] = RIGHTS[0]!;
    await bash(
      `kubectl delete clusterrolebinding ${name}`,
      `kubectl create clusterrolebinding ${name} --clusterrole=none`,
    );
    await expectDenied('bootstrap');
    await followAdvice();
    await expectDenied();
  });

  it('a binding with another name is as good', async () => {
    await startJoin();
    await bash(
      `kubectl delete clusterrolebinding ${RIGHTS[0]![1]}`,
      'kubectl create clusterrolebinding own --clusterrole=system:node-bootstrapper --group=system:bootstrappers',
    );
    await expectDenied();
  });
});
