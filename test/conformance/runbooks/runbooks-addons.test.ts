/** The steps that wait for add-ons, with the real kubeadm, kubectl and API server. No controller runs, so the tests write each status. */
import { runbooksOf } from 'kvorum/operations';

import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { describeConformance, judge } from '../../judges/shared';
import { onlySteps } from '../../runbooks/scripts/only-steps';
import { StubHosts } from '../../runbooks/scripts/stub-hosts';
import { hosts, kubeadmShape } from '../../runbooks/shapes';
import { createWithStatus, mustKubectl, useRealKubectl } from './real-kubectl';

const SETTINGS = `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.34.3
controlPlaneEndpoint: api.example.org:8443
`;
const RESTARTED_AT = 'kubectl.kubernetes.io/restartedAt';
const runbooks = runbooksOf(kubeadmShape(3));
const scriptOf = (runbook: string): string => runbooks.find(({ name }) => name === `${runbook}.sh`)!.text();

const readiness = (isReady: boolean): object => ({
  conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }],
});
const pod = (metadata: object, nodeName: string, status: object): object => ({
  ...{ apiVersion: 'v1', kind: 'Pod', metadata: { namespace: 'kube-system', ...metadata }, status },
  spec: { nodeName, containers: [{ name: 'main', image: 'main' }] },
});

describeConformance('add-ons', { judges: [...apiServerJudges, 'kubeadm-1.34'] }, () => {
  let server: ApiServer;
  let world: StubHosts;
  const inSystem = (command: string, input?: object) => mustKubectl(server, `-n kube-system ${command}`, input);

  beforeAll(async () => {
    server = await ApiServer.start({ flags: ['--allow-privileged'] });
    const metadata = { name: 'kubeadm-config' };
    await inSystem('create -f -', {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata,
      data: { ClusterConfiguration: SETTINGS },
    });
  });
  afterAll(() => server.stop());
  beforeEach(() => {
    world = new StubHosts(hosts(3));
    useRealKubectl(world, server);
    world.keep('real-kubectl', world.find('programs/kubectl')!, 0o755);
    world.override('kubeadm', `'init phase addon '*' --print-manifest '*) exec ${judge('kubeadm-1.34')} "$@" ;;`);
  });
  afterEach(() => world.end());

  /** Answers each wait for a rollout with these commands. */
  function onRollout(commands: string): void {
    world.override(
      'kubectl',
      `*' rollout status '*) ${commands} ;; *' logs '*) ;; ?*) exec "$LAB/real-kubectl" "$@" ;;`,
    );
  }
  function restore(addon: string, answer: string, ...args: readonly string[]) {
    const script = scriptOf('restore-addon')
      .replace('addon_works 240', 'addon_works 1')
      .replace('/proc/$pid/root/var/lib/', '/var/lib/');
    return world.run(script, ['--addon', addon, ...args], { after: `Type ${addon}`, line: answer });
  }
  async function editConfigMap(name: string, from: string, to: string): Promise<void> {
    const stored = await inSystem(`get configmap ${name} -o json`);
    await inSystem('replace -f -', JSON.parse(stored.replace(from, to)) as object);
  }

  it('does not wait for a CoreDNS that crashes, and asks only about a Corefile that differs', async () => {
    const container = { name: 'main', image: 'main', imageID: '', ready: false, restartCount: 2 };
    await createWithStatus(server, [pod({ name: 'crashing' }, 'up', { containerStatuses: [container] })]);
    // Until the second wait, the Pod belongs to an earlier restart.
    onRollout(`[[ $* = *=5s* ]] || exit 1
      time=$(kubectl -n kube-system get deployment coredns -o 'jsonpath={.spec.template.metadata.annotations.*}')
      [ ! -e "$LAB/changes" ] || kubectl -n kube-system annotate --overwrite pod crashing "${RESTARTED_AT}=$time"
      echo wait >> "$LAB/changes"; exit 1`);
    const intact = await restore('coredns', 'no');
    expect(intact).toMatchObject({ code: 20, stderr: expect.stringContaining('although its ConfigMap is as planned') });
    expect(world.changes).toEqual(['wait', 'wait']);

    await editConfigMap('coredns', '/etc/resolv.conf', '127.0.0.1');
    const difference =
      /ConfigMap coredns, Corefile:\n- +forward \. 127.0.0.1.*\n\+ +forward \. \/etc\/resolv.conf[^]*Type coredns/;
    expect(await restore('coredns', 'no')).toMatchObject({ code: 30, stdout: expect.stringMatching(difference) });
  });

  it('replaces the ConfigMap of a Ready kube-proxy that cannot reach the API, and then has nothing to do', async () => {
    world.write('10.0.0.1', 'var/lib/kube-proxy/kubeconfig.conf');
    onRollout(
      `kubectl -n kube-system get configmap kube-proxy -o 'jsonpath={.data.*}' > "$DISK/var/lib/kube-proxy/kubeconfig.conf"`,
    );
    world.override('pgrep', `'-o -x kube-proxy') echo 77 ;;`);
    world.override('ss', `'-Hntp state established') ;;`);
    world.override('curl', '*:8443/livez) ;; *:1/livez) exit 7 ;;');
    expect(await restore('kube-proxy', 'no')).toMatchObject({ code: 0 });

    await editConfigMap('kube-proxy', ':8443', ':1');
    const difference = /kubeconfig.conf:\n- +server: \S+:1\n/;
    expect(await restore('kube-proxy', 'kube-proxy')).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(difference),
    });
    expect((await restore('kube-proxy', 'no')).stdout).toMatch(/had to be changed\.\nIf the problem remains/);
  });

  it('replace-master waits for the DNS Pods, except those on a node that is down', async () => {
    world.keep('runbook.journal', 'format 1\n2026-12-22T00:00:00Z begins join\n');
    const script = onlySteps(scriptOf('replace-master'), /^dns$/);
    const check = async () => (await world.run(script, ['--dead', 'master-3', '--check'])).stdout;
    const addPod = (name: string, node: string, isReady: boolean) =>
      createWithStatus(server, [pod({ name, labels: { 'k8s-app': 'kube-dns' } }, node, readiness(isReady))]);
    const node = (name: string) => ({
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name },
      status: readiness(name === 'up'),
    });
    await createWithStatus(server, ['up', 'down'].map(node));

    expect(await check()).toMatch(/^ok +dns.*has none/m);
    await addPod('a', 'down', false);
    expect(await check()).toMatch(/^todo +dns.*no DNS Pod is ready/m);
    await addPod('b', 'up', true);
    expect(await check()).toMatch(/^ok +dns/m);
    await addPod('c', 'up', false);
    expect(await check()).toMatch(/^todo +dns.*c on up is not ready/m);
  });
});
