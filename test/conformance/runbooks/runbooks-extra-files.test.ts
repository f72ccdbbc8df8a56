/** Static Pods and files that kubeadm has not written, while masters leave and join. */
import { Operation } from 'kvorum/operations';

import type { Outcome } from '../../judges/run';
import { run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { planOf } from '../../runbooks/plan-of';
import { KUBECTL, StatusHosts } from '../../runbooks/scripts/status/status-hosts';
import { hosts, kubeadmShape } from '../../runbooks/shapes';
import {
  API_SERVER,
  API_SERVER_POD,
  ENCRYPTION,
  EXTRA_FILES,
  ExtraFilesHosts,
  KEEPALIVED,
  KEEPALIVED_CONF,
  KUBE_VIP,
  pod,
  POLICY,
  SECRET,
} from './extra-files-hosts';

const SHAPE = kubeadmShape(3, { patches: '/etc/kubernetes/patches' });
const REPLACE = planOf(Operation.replaceMaster(), SHAPE);
const SCALE_DOWN = planOf(Operation.scaleMasters({ to: hosts(1), former: 'workers' }), SHAPE);
const [FIRST, SECOND, THIRD] = ['10.0.0.1', '10.0.0.2', '10.0.0.3'] as const;
const SUCCESS = { code: 0, stderr: '' };
const WITHOUT_PODS = { ...EXTRA_FILES, [KUBE_VIP]: undefined, [KEEPALIVED]: undefined };

/** The first commands in a section of a document. */
function blockOf(document: string, title: string): string {
  return /```sh\n([^]*?)\n```/.exec(document.slice(document.indexOf(`. ${title}`)))![1]!;
}

describeConformance("a master's extra files", { judges: ['kubeadm-1.34', 'kubectl'] }, () => {
  let world: ExtraFilesHosts;
  beforeEach(() => (world = new ExtraFilesHosts()));
  afterEach(() => world.end());

  const replace = (ids: RegExp, answers?: string): Promise<Outcome> =>
    world.runSteps(REPLACE.script(), ids, ['--dead', 'master-3'], answers);
  const beforeJoin = (answers?: string): Promise<Outcome> => replace(/^(clear|files)$/, answers);
  const createJoinFiles = (): void => {
    world.write(THIRD, '/etc/kubernetes/admin.conf');
    world.write(THIRD, API_SERVER, API_SERVER_POD);
  };
  const afterJoin = (): Promise<Outcome> => {
    createJoinFiles();
    return replace(/^static-pods$/);
  };
  const expectAllFiles = (): void => {
    expect(world.extraFiles(THIRD)).toEqual(EXTRA_FILES);
    expect([ENCRYPTION, `${ENCRYPTION}/..`].map((path) => world.modeAndOwner(THIRD, path))).toEqual([
      '640 12:34',
      '710 0:0',
    ]);
  };

  describe('on a former master', () => {
    test("survive the reset, unlike kubeadm's files and copies of its Pods", async () => {
      const copy = '/etc/kubernetes/manifests/old';
      world.write(THIRD, copy, API_SERVER_POD);
      expect(await beforeJoin()).toMatchObject(SUCCESS);
      expect(world.extraFiles(THIRD)).toEqual(WITHOUT_PODS);
      expect(await afterJoin()).toMatchObject(SUCCESS);
      expectAllFiles();
      for (const path of [copy, '/etc/kubernetes/pki/apiserver.key']) expect(world.read(THIRD, path)).toBeUndefined();
    });

    test('survive an interruption right after the reset', async () => {
      world.afterReset('false');
      await world.type(THIRD, `host=master-3\n${blockOf(REPLACE.markdown(), 'The host has no leftovers')}`);
      expect(world.read(THIRD, ENCRYPTION)).toBeUndefined();
      world.afterReset('true');
      expect(await beforeJoin()).toMatchObject(SUCCESS);
      await afterJoin();
      expectAllFiles();
    });

    test('survive the written procedure', async () => {
      const type = (title: string): Promise<Outcome> =>
        world.type(THIRD, `host=master-3\n${blockOf(REPLACE.markdown(), title)}`);
      expect(await type('The host has no leftovers')).toMatchObject({ code: 0 });
      createJoinFiles();
      expect(await type('The other static Pods')).toMatchObject(SUCCESS);
      expectAllFiles();
      expect((await type('The host has the static Pods')).stdout).toMatch(/^pod kube-vip \w+ \S+kube-vip.yaml$/m);
    });

    test('include the super-admin.conf that kube-vip mounts', async () => {
      const path = '/etc/kubernetes/super-admin.conf';
      world.write(THIRD, path, 'own');
      world.write(THIRD, KUBE_VIP, pod('kube-vip', [], { '/admin.conf': path }));
      expect(await beforeJoin()).toMatchObject(SUCCESS);
      expect(world.read(THIRD, path)).toBe('own');
      world.remove(`disks/${THIRD}${path}`);
      createJoinFiles();
      const typed = await world.type(THIRD, blockOf(REPLACE.markdown(), 'The other static Pods'));
      expect(typed.stdout).toContain(`it mounts ${path}, which is missing`);
      expect(world.read(THIRD, KUBE_VIP)).toBeUndefined();
      const { stdout } = await world.runSteps(REPLACE.script(), /^static-pods$/, ['--dead', 'master-3', '--check']);
      expect(stdout).toMatch(/^todo .*Let the Pod mount an existing kubeconfig/);
    });
  });

  describe('for a new machine', () => {
    beforeEach(() => world.replaceMachine(THIRD));

    test('are copied after one question, and leave no trace on the way', async () => {
      const outcome = await beforeJoin('copy');
      expect(outcome).toMatchObject(SUCCESS);
      expect(outcome.stdout.match(/^ {8}\//gm)).toHaveLength(Object.keys(EXTRA_FILES).length + 1);
      expect(outcome.stdout).not.toContain(SECRET);
      expect(world.extraFiles(THIRD)).toEqual(WITHOUT_PODS);
      await afterJoin();
      expectAllFiles();
      const { stdout } = await run('grep', ['-rl', SECRET, world.path('')]);
      expect(stdout.trim().split('\n').sort()).toEqual(
        world.addresses.map((address) => world.path(`disks/${address}${ENCRYPTION}`)),
      );
    });

    test.each([
      [undefined, 30, '--yes does not give one'],
      ['no', 10, `master-3 cannot join, because its control plane needs: ${ENCRYPTION}`],
    ])('are not copied after the answer %s', async (answer, code, message) => {
      expect(await beforeJoin(answer)).toMatchObject({ code, stderr: expect.stringContaining(message) });
      expect(world.extraFiles(THIRD)).toEqual({});
    });

    test('stop the join if a required one differs, until the owner provides it; none is overwritten', async () => {
      world.write(SECOND, ENCRYPTION, 'another key');
      world.write(THIRD, POLICY, 'own');
      expect(await beforeJoin('copy\nskip')).toMatchObject({
        code: 20,
        stderr: expect.stringContaining(`needs: ${ENCRYPTION}. Put`),
      });
      expect(world.extraFiles(THIRD)).toEqual({ ...WITHOUT_PODS, [ENCRYPTION]: undefined, [POLICY]: 'own' });
      world.write(THIRD, ENCRYPTION, SECRET);
      expect(await beforeJoin()).toMatchObject({ ...SUCCESS, stdout: expect.stringContaining('kept, although') });
    });

    test('can be skipped if only another Pod needs them, which then does not start', async () => {
      const single = '/etc/kubernetes/manifests/backup.yaml';
      world.write(SECOND, KEEPALIVED_CONF, 'priority 90');
      world.write(FIRST, single, pod('backup'));
      const { code, stdout } = await beforeJoin('copy\nskip');
      expect([code, stdout]).toEqual([0, expect.stringContaining(`needs its own:\n        ${KEEPALIVED_CONF}`)]);
      expect(stdout).toContain(`only some masters have them: ${single}`);
      expect((await afterJoin()).stdout).toContain('it mounts /etc/keepalived, which is missing');
      expect(world.extraFiles(THIRD)).toEqual({
        ...WITHOUT_PODS,
        [KUBE_VIP]: EXTRA_FILES[KUBE_VIP],
        [KEEPALIVED_CONF]: undefined,
      });
      expect(world.read(THIRD, single)).toBeUndefined();
    });

    test('have a question each if one master has survived', async () => {
      world.power(SECOND, false);
      world.knowMembers(hosts(1));
      expect(await beforeJoin(`${'copy\n'.repeat(8)}no\nskip`)).toMatchObject(SUCCESS);
      await afterJoin();
      expect(world.extraFiles(THIRD)).toEqual({ ...EXTRA_FILES, [KUBE_VIP]: undefined });
    });
  });

  const listFiles = (address: string): Promise<Outcome> =>
    world.type(address, blockOf(REPLACE.markdown(), 'The host has the static Pods'));

  test('are none on a master as kubeadm writes it, until a flag is added', async () => {
    world.replaceMachine(THIRD);
    world.write(
      THIRD,
      '/run/kubeadm.yaml',
      [
        `apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\nlocalAPIEndpoint: { advertiseAddress: ${THIRD} }\nnodeRegistration: { name: master-3 }`,
        'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v1.34.0',
      ].join('\n---\n'),
    );
    const phases = ['control-plane all', 'etcd local'].map(
      (phase) => `kubeadm init phase ${phase} --config=/run/kubeadm.yaml`,
    );
    expect(await world.type(THIRD, phases.join(' && '))).toMatchObject(SUCCESS);
    expect(await listFiles(THIRD)).toEqual({ ...SUCCESS, stdout: '' });
    const path = '/etc/kubernetes/pki/oidc.crt';
    world.write(
      THIRD,
      API_SERVER,
      world.read(THIRD, API_SERVER)!.replace('- kube-apiserver\n', `$&    - "--oidc-ca-file=${path}" # SSO\n`),
    );
    expect(await listFiles(THIRD)).toEqual({ ...SUCCESS, stdout: `required kube-apiserver missing ${path}\n` });
  });

  test('are compared by status.sh', async () => {
    const masters = new StatusHosts(SHAPE);
    try {
      masters.override('kubectl', `'annotate --local '*) exec ${judge('kubectl')} "$@" ;;${KUBECTL}`);
      for (const address of [FIRST, SECOND]) masters.write(address, KUBE_VIP, pod('kube-vip'));
      await masters.expectVerdict(0, [
        ['master-3: it lacks the static Pod kube-vip', "/etc/kubernetes/kept-manifests'"],
      ]);
    } finally {
      masters.end();
    }
  });

  test('do not stay active on a master that becomes a worker', async () => {
    expect(await world.runSteps(SCALE_DOWN.script(), /^balancer-master-2$/, [])).toMatchObject(SUCCESS);
    expect(world.extraFiles(SECOND)).toEqual(WITHOUT_PODS);
    expect(world.read(SECOND, API_SERVER)).toBe(API_SERVER_POD);
    world.knowMembers(hosts(1));
    expect(await world.runSteps(SCALE_DOWN.script(), /^clear-master-2$/, [])).toMatchObject(SUCCESS);
    expect(world.extraFiles(SECOND)).toEqual({ ...WITHOUT_PODS, [ENCRYPTION]: undefined });
  });

  test('a static Pod that the kubelet does not stop gets SIGTERM, and other processes do not', async () => {
    world.write(SECOND, '/var/log/pods/kube-system_kube-vip-master-2_0a1b/0.log');
    const lines = [
      'host=master-2',
      '/bin/sleep 600 & vip=$!',
      '/bin/sleep 600 & other=$!',
      'echo 0::/kubepods.slice/kubepods-besteffort-pod0a1b.slice/a.scope > /run/cgroup',
      'mount --bind /run/cgroup /proc/$vip/cgroup',
      blockOf(SCALE_DOWN.markdown(), 'The host does not hold'),
      'kill -KILL $vip $other; wait $vip; echo $?; wait $other; echo $?',
    ];
    expect((await world.type(SECOND, lines.join('\n'))).stdout).toBe('143\n137\n');
  });

  test('a rebuild names those that would be lost with the machine', async () => {
    world.write(FIRST, KEEPALIVED_CONF, 'priority 200');
    await world.type(FIRST, 'touch -d 2020-01-01 /etc/machine-id');
    const script = planOf(Operation.rebuildMasters(), SHAPE).script();
    const { stdout } = await world.runSteps(script, /^own-files-master-1$/, ['--since', '2021-01-01']);
    expect(stdout).toContain(`from the other masters: ${KEEPALIVED_CONF})`);
  });
});
