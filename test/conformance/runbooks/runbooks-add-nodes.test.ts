/** New workers of an `ExistingKubeadm`. The real kubeadm reads the JoinConfiguration; the join itself is a stand-in. */
import { load } from 'js-yaml';
import type { ExistingKubeadmProps } from 'kvorum/kubeadm';

import { adopted, changed, outputOf } from '../../cluster/changed-programs';
import { describeConformance, judge } from '../../judges/shared';
import { byHand, mastersOf, withWorker, WORKER } from '../../kubeadm/existing-clusters';
import { StubHosts } from '../../runbooks/scripts/stub-hosts';
import { silentStderr } from '../../support/stderr';

describeConformance('add-nodes of kubeadm', { judges: ['kubeadm-1.34'] }, () => {
  silentStderr();
  let world: StubHosts;

  function addWorker(props: Partial<ExistingKubeadmProps> = {}) {
    const { app } = changed(withWorker(props), adopted(byHand(props), world.path('')));
    return world.run(outputOf(app, 'prod/runbooks/add-nodes.sh'));
  }
  const joined = (): any => load(world.find('joined')!);
  const criSocket = 'unix:///run/crio/crio.sock';

  beforeEach(() => {
    world = new StubHosts(mastersOf(3));
    world.power(WORKER.address, true);
    world.write(WORKER.address, 'run/.keep');
    world.override('kubelet', '--version) echo Kubernetes v1.34.1 ;;');
    world.override('kubectl', `*'get node w0 '*) if [ -s "$LAB/joined" ]; then echo node/w0; fi ;;`);
    world.override(
      'kubeadm',
      `'token create '*) echo abcdef.0123456789abcdef ;;
      'join '*) ${judge('kubeadm-1.34')} config migrate --old-config "\${2#*=}" > "$LAB/joined" ;;`,
    );
  });
  afterEach(() => world.end());

  test('joins with the registration of its role, whose text stays text', async () => {
    const odd = '$(id) `id` \\ "a" \'b\' $host @api@ #';
    const taints = [{ key: 'example.org/gpu', effect: 'NoSchedule' }] as const;
    const workers = { nodeIp: true, criSocket, taints, kubeletExtraArgs: { 'node-labels': ['a=1', odd] } };
    const nodeRegistration = { workers, masters: { kubeletExtraArgs: { v: '4' } } };
    expect(await addWorker({ nodeRegistration, patches: world.path('tmp') })).toMatchObject({ code: 0 });
    const kubeletExtraArgs = [
      { name: 'node-labels', value: 'a=1' },
      { name: 'node-labels', value: odd },
      { name: 'node-ip', value: WORKER.address },
    ];
    expect(joined().nodeRegistration).toMatchObject({ name: 'w0', criSocket, taints, kubeletExtraArgs });
    expect(joined().patches).toEqual({ directory: world.path('tmp') });
  });

  test('adds neither flags, nor patches that the worker lacks', async () => {
    const workers = { criSocket, ignorePreflightErrors: ['all'] };
    await addWorker({ nodeRegistration: { workers }, patches: world.path('missing') });
    expect(joined().nodeRegistration.ignorePreflightErrors).toEqual(['all']);
    expect(world.find('joined')).not.toMatch(/kubeletExtraArgs|patches/);
  });

  test('leaves a node of this cluster alone, even if it is off', async () => {
    world.keep('joined', 'earlier');
    world.power(WORKER.address, false);
    expect(await addWorker()).toMatchObject({ code: 0, stdout: expect.stringContaining('Nothing in the cluster') });
  });

  test.each([
    ['already a node', () => world.write(WORKER.address, 'etc/kubernetes/kubelet.conf')],
    ['the kubelet is Kubernetes v1.35.0', () => world.override('kubelet', '--version) echo Kubernetes v1.35.0 ;;')],
    ['kubeadm is not installed', () => world.override('kubeadm', 'version*) exit 127 ;;')],
  ])('does not join a host that is not prepared: %s', async (reason, spoil) => {
    spoil();
    expect(await addWorker()).toMatchObject({ code: 10, stderr: expect.stringContaining(reason) });
    expect(world.find('joined')).toBeUndefined();
  });
});
