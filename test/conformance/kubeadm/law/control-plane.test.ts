/** Interrupted and reverted changes of the control plane, and manual edits, on stub hosts. kubeadm and the hosts' records are real. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { load, loadAll } from 'js-yaml';

import { toYaml } from '../../../../lib/core/output/yaml';
import { renderRecordScript } from '../../../../lib/kubeadm/hosts/record';
import { edit } from '../../../docs/tutorial';
import { must } from '../../../judges/run';
import { describeConformance, judge, skipWithout } from '../../../judges/shared';
import type { Settings } from '../../../kubeadm/law/changes';
import { useProject } from '../../../kubeadm/law/project';
import type { Output } from '../../../kubeadm/law/project';
import { onlySteps } from '../../../runbooks/scripts/only-steps';
import { StubHosts } from '../../../runbooks/scripts/stub-hosts';
import type { Typed } from '../../../runbooks/scripts/stub-hosts';
import { hosts } from '../../../runbooks/shapes';
import { textsBelow } from '../../../support/folders';
import { itAtLength } from '../../../support/seed';

skipWithout({ root: true });

const MASTERS = hosts(3);
const FIRST = MASTERS[0].address;
const API_SERVER = 'etc/kubernetes/manifests/kube-apiserver.yaml';
const ETCD = 'etc/kubernetes/manifests/etcd.yaml';
const QUOTA = '--quota-backend-bytes=8589934592';
const LARGER_QUOTA = { 'Kubeadm.extraArgs': { etcd: { 'quota-backend-bytes': '8589934592' } } };
const flag = (value: string) => ({ 'Kubeadm.extraArgs': { apiServer: { 'event-ttl': value } } });
const files = (contents: object) => ({
  'Kubeadm.files': Object.entries(contents).map(([name, content]) => ({
    path: `/etc/kubernetes/own/${name}.yaml`,
    content,
  })),
});
const ACCEPTED = {
  'cluster.replicas': 3,
  'ExistingHosts.masters': MASTERS,
  'ExistingHosts.workers': [],
  'ExistingHosts.groups': {},
  ...files({ kept: 'old' }),
};
const CONFIRMS: Typed = { after: 'to continue:', line: 'master-1' };

interface RunOptions {
  readonly masters?: string;
  readonly typed?: Typed;
  readonly lock?: Output;
}

describeConformance('the control plane and the accepted program', { judges: ['kubeadm-1.34', 'kubectl'] }, () => {
  const synth = useProject();
  let created: Output;
  let world: StubHosts;

  const onHost = (address: string, command: string) =>
    must(world.path('programs/ssh'), [address, command], { env: world.environment });
  const disks = () => world.addresses.map((address) => textsBelow(world.path(`disks/${address}/etc/kubernetes`)));
  const editManifest = (...changes) => edit(world.path(`disks/${FIRST}/${API_SERVER}`), ...changes);
  const addFlag = (word: string) => editManifest(['- kube-apiserver\n', `- kube-apiserver\n    - ${word}\n`]);
  const acceptEdits = () => onHost(FIRST, `bash /etc/kvorum/record.sh add /${API_SERVER}`);
  const hasEtcd = () => world.read(FIRST, ETCD) !== undefined;
  const restarts = () => world.changes.filter((line) => line.includes(' stops '));

  /** Runs the runbook for the accepted program with these changes, on the masters whose numbers are given. */
  function reconfigure(changes: Settings, { masters = '123', typed, lock = created }: RunOptions = {}) {
    const { folder, read } = synth({ ...ACCEPTED, ...changes }, lock);
    const ofEtcd = hasEtcd() ? `interrupted-etcd|disarm|(?:members-)?etcd-master-[${masters}]|` : '';
    const steps = `^(?:copy-|configuration|${ofEtcd}(?:edits|settings)-master-[${masters}]${masters === '123' ? '|finish' : ''})`;
    const script = read('runbooks/reconfigure-control-plane.sh').replaceAll(
      '$(dirname "$0")/../hosts',
      `${folder}/hosts`,
    );
    return world.run(onlySteps(script, new RegExp(steps)), [], typed);
  }

  async function findings(changes: Settings = {}, lock = created): Promise<readonly string[]> {
    world.keep('runbook.journal', '');
    const { stdout } = await world.run(synth({ ...ACCEPTED, ...changes }, lock).read('runbooks/status.sh'), ['--json']);
    return JSON.parse(stdout)
      .findings.filter(({ id }) => /^(?:control-plane-|kubeadm-config-differs|master-setting-|manifest-)/.test(id))
      .map(({ severity, id, hosts: names, message }) =>
        [severity, id, ...names, ...(message.match(/(?:kube-[a-z]+|etcd) --[\w-]+/g) ?? [])].join(' '),
      );
  }

  beforeEach(async () => {
    created ??= synth(ACCEPTED);
    world = new StubHosts(MASTERS);
    const [init, settings] = loadAll(created.read('create/init.yaml'));
    world.keep('stored', toYaml(settings));
    world.keep('programs/ssh', readFileSync(join(__dirname, 'mounting-ssh.sh')));
    world.override('kubeadm', `'init phase '*' --dry-run '* | version*) exec ${judge('kubeadm-1.34')} "$@" ;;`);
    world.override(
      'kubectl',
      `*'patch --local '*) KUBECONFIG=/dev/null exec ${judge('kubectl')} "\${@/#--kubeconfig=*/--kubeconfig=/dev/null}" ;;
      *'get configmap kubeadm-config'*) cat "$LAB/stored" ;;
      *'get configmap '*'kvorum'*) ;;
      *'get configmap cluster-info --ignore-not-found'*) ;;
      *'create configmap kubeadm-config'*) cat ;;
      *'replace -f -') cat > "$LAB/stored" ;;`,
    );
    // A component runs while it has a manifest.
    world.override(
      'pgrep',
      `*'-f ^'*kube-[a-z]*' ') [[ $* =~ kube-[a-z-]+ ]]
        if [ -e "/etc/kubernetes/manifests/$BASH_REMATCH.yaml" ]; then echo 100; else echo "$ADDRESS stops $BASH_REMATCH" >> "$LAB/changes"; exit 1; fi ;;
      # etcd does not start with a WAL in /proc.
      '-f '*'etcd .*--data-dir'*) manifest=/etc/kubernetes/manifests/etcd.yaml
        if [ ! -e $manifest ] && [ -e "/etc/kubernetes/stopped/etcd.yaml" ]; then echo "$ADDRESS stops etcd" >> "$LAB/changes"; exit 1; fi
        ! grep -qs wal-dir=/proc $manifest ;;`,
    );
    world.override('ps', `'-o etimes= -p 100') echo 0 ;;`);
    world.override('systemctl', `'is-enabled '*) echo enabled ;;`);
    const installer = created.read('hosts/master-1/install.sh');
    for (const { address } of MASTERS) {
      world.write(address, 'etc/kvorum/record.sh', renderRecordScript('/opt/bin'));
      world.write(address, 'etc/kvorum/patches/.keep');
      world.write(
        address,
        'run/install.sh',
        installer.replace(
          /\nmain .*\n$/,
          "\nmode=install only=('/etc/kubernetes/*.yaml' '/etc/kvorum/pki/signing/*'); put_files\n",
        ),
      );
      world.write(
        address,
        'run/init.yaml',
        [{ ...init, localAPIEndpoint: { advertiseAddress: address } }, settings].map(toYaml).join('---\n'),
      );
      await onHost(
        address,
        `set -e; bash /run/install.sh; export KUBEADM_INIT_DRYRUN_DIR=/etc/kubernetes/manifests; mkdir $KUBEADM_INIT_DRYRUN_DIR
        kubeadm init phase control-plane all --dry-run --config /run/init.yaml; bash /etc/kvorum/record.sh start`,
      );
    }
  });
  afterEach(() => world.end());

  test('status names the masters that have an interrupted change, and the reverted program rolls it back', async () => {
    const before = [disks(), load(world.find('stored'))];
    expect(
      await reconfigure({ ...flag('2h'), ...files({ kept: 'new', added: 'new' }) }, { masters: '12' }),
    ).toMatchObject({ code: 0 });
    expect(await findings()).toEqual([
      'problem control-plane-differs master-1 master-2 kube-apiserver --event-ttl',
      'problem kubeadm-config-differs kube-apiserver --event-ttl',
      'problem control-plane-unfinished',
    ]);
    world.keep('changes', '');
    expect(await reconfigure({})).toMatchObject({ code: 0 });
    expect([disks(), load(world.find('stored'))]).toEqual(before);
    expect(restarts()).toEqual([
      '10.0.0.1 stops kube-apiserver',
      '10.0.0.1 stops kube-controller-manager',
      '10.0.0.2 stops kube-apiserver',
      '10.0.0.2 stops kube-controller-manager',
    ]);
    expect(await findings()).toEqual([]);
  });

  test('accepted edits stay through a change and its rollback, and restart nothing', async () => {
    addFlag('"--oidc-username-prefix=it\'s \\"ours\\": $(false)"');
    editManifest(
      [/^ +- --enable-bootstrap-token-auth.*\n/m, ''],
      ['cpu: 250m', 'cpu: "1"'],
      ['    image:', '    env: [{name: GOGC, value: "50"}]\n    image:'],
      ['volumeMounts:', 'volumeMounts:\n    - {name: keys, mountPath: /keys}'],
      ['volumes:', 'hostPID: true\n  volumes:\n  - {name: keys, hostPath: {path: /srv/keys}}'],
    );
    await acceptEdits();
    const pod = () => {
      const { spec } = load(world.read(FIRST, API_SERVER));
      spec.containers[0].command.sort();
      return spec;
    };
    const edited = pod();
    expect(await reconfigure({}, { masters: '1' })).toMatchObject({ code: 0 });
    expect(restarts()).toEqual([]);
    expect(await reconfigure(flag('2h'), { masters: '1' })).toMatchObject({ code: 0 });
    expect(pod().containers[0].command).toEqual([...edited.containers[0].command, '--event-ttl=2h'].sort());
    expect(await reconfigure({})).toMatchObject({ code: 0 });
    expect(pod()).toEqual(edited);
    expect(await findings()).toEqual([
      'note control-plane-edited master-1 kube-apiserver --enable-bootstrap-token-auth kube-apiserver --oidc-username-prefix',
    ]);
  });

  test('the operator is asked about other edits, and about an accepted one that the program changes', async () => {
    addFlag('--event-ttl=5h');
    await acceptEdits();
    addFlag('--v=4');
    const { code, stdout } = await reconfigure(flag('2h'), { masters: '1' });
    expect([code, stdout.match(/(?<=^ {8})\S.*/gm), restarts()]).toEqual([
      30,
      ['kube-apiserver: --event-ttl', 'kube-apiserver: --v'],
      [],
    ]);
    expect(await reconfigure(flag('2h'), { masters: '1', typed: CONFIRMS })).toMatchObject({ code: 0 });
    expect(world.read(FIRST, API_SERVER).match(/--(?:event-ttl|v)=.*/g)).toEqual(['--event-ttl=2h']);
  });

  describe('with the manifests of etcd', () => {
    const manifests = () => world.addresses.map((address) => world.read(address, ETCD));
    const addEtcdFlag = (address: string, word: string) =>
      edit(world.path(`disks/${address}/${ETCD}`), ['- etcd\n', `- etcd\n    - ${word}\n`]);

    beforeEach(async () => {
      world.override('curl', `*':2381/health'*) ;;`);
      world.override(
        'etcdctl',
        `'get kvorum') own=\${ETCDCTL_ENDPOINTS#https://}; manifest=$LAB/disks/\${own%:*}/${ETCD}
          [ -e "$manifest" ] && ! grep -q wal-dir=/proc "$manifest" ;;`,
      );
      for (const { name, address } of MASTERS) {
        await onHost(
          address,
          `set -e; sed -i 's/name: master-1/name: ${name}/' /run/init.yaml; export KUBEADM_INIT_DRYRUN_DIR=/etc/kubernetes/manifests
          kubeadm init phase etcd local --dry-run --config /run/init.yaml; bash /etc/kvorum/record.sh start`,
        );
      }
    });

    test('a full etcd gets a larger quota one member at a time, and only then has to accept a write', async () => {
      world.keep('alarms', 'memberID:1 alarm:NOSPACE');
      world.keep(
        'programs/kubectl',
        world.find('programs/kubectl').replace("'replace -f -') ", '$&[ ! -e "$LAB/alarms" ] && '),
        0o755,
      );
      expect(await reconfigure(LARGER_QUOTA)).toMatchObject({ code: 0 });
      expect(world.changes.filter((line) => / stops |^disarm/.test(line))).toEqual([
        ...world.addresses.map((address) => `${address} stops etcd`),
        'disarm',
      ]);
      for (const manifest of manifests()) expect(manifest).toMatch(new RegExp(`state=existing[^]*${QUOTA}`));
      expect(world.find('stored')).toContain('quota-backend-bytes');
    });

    test('a member that does not start is rolled back, and no other master changes', async () => {
      const before = [manifests(), world.find('stored')];
      const broken = { 'Kubeadm.extraArgs': { etcd: { 'wal-dir': '/proc/wal' } } };
      const { code, stdout, stderr } = await reconfigure(broken);
      expect([code, stdout + stderr]).toEqual([20, expect.stringContaining('etcd was rolled back, and works again')]);
      expect([manifests(), world.find('stored')]).toEqual(before);
      expect(restarts().filter((line) => line.endsWith('etcd'))).toEqual([
        `${FIRST} stops etcd`,
        `${FIRST} stops etcd`,
      ]);
      expect(await findings()).toEqual([]);
    });

    test('a quota below the size of the database restarts nothing', async () => {
      const { code, stdout, stderr } = await reconfigure({
        'Kubeadm.extraArgs': { etcd: { 'quota-backend-bytes': '20000' } },
      });
      expect([code, stdout + stderr, restarts()]).toEqual([20, expect.stringContaining('reject all writes'), []]);
    });

    itAtLength('a run continues after a master has rebooted while its member was stopped', async () => {
      await reconfigure(LARGER_QUOTA, { masters: '1' });
      await onHost(
        MASTERS[1].address,
        `install -D /${ETCD} /var/lib/kvorum/previous-etcd/etcd.yaml; mkdir /etc/kubernetes/stopped
        mv /${ETCD} /${API_SERVER} /etc/kubernetes/stopped`,
      );
      world.keep('changes', '');
      expect(await reconfigure(LARGER_QUOTA)).toMatchObject({ code: 0 });
      expect(manifests().map((manifest) => manifest.includes(QUOTA))).toEqual([true, true, true]);
      expect(restarts().filter((line) => line.startsWith(FIRST))).toEqual([]);
    });

    test('status names the master that was forgotten in a change by hand, and the runbook repairs it unattended', async () => {
      const extraArgs = { ...LARGER_QUOTA['Kubeadm.extraArgs'], scheduler: { 'bind-address': '0.0.0.0' } };
      const changes = { 'Kubeadm.extraArgs': extraArgs };
      const lock = synth({ ...ACCEPTED, ...changes });
      for (const { address } of MASTERS.slice(0, 2)) addEtcdFlag(address, QUOTA);
      // Neither the lock nor the hosts' records have the edits yet.
      expect(await findings(changes)).toEqual([
        'note manifest-unrecorded master-1',
        'note manifest-unrecorded master-2',
      ]);

      world.keep('stored', toYaml(loadAll(lock.read('create/init.yaml'))[1]));
      for (const address of world.addresses) await onHost(address, `bash /etc/kvorum/record.sh add /${ETCD}`);
      expect(await findings(changes, lock)).toEqual([
        'problem control-plane-differs master-1 master-2 kube-scheduler --bind-address',
        'problem control-plane-differs master-3 etcd --quota-backend-bytes kube-scheduler --bind-address',
      ]);
      expect(await reconfigure(changes, { lock })).toMatchObject({ code: 0 });
      expect(restarts().filter((line) => line.endsWith('etcd'))).toEqual([`${MASTERS[2].address} stops etcd`]);
      expect(await findings(changes, lock)).toEqual([]);
    });

    itAtLength('exposeMetrics gives each master its own address, and its removal leaves nothing', async () => {
      const patches = () => Object.keys(textsBelow(world.path(`disks/${FIRST}/etc/kvorum/patches`)));
      const exposed = { 'Kubeadm.exposeMetrics': true };
      const scheduler = () => world.read(MASTERS[1].address, 'etc/kubernetes/manifests/kube-scheduler.yaml');
      const before = [scheduler(), patches()];
      const lock = synth({ ...ACCEPTED, ...exposed });
      expect(await reconfigure(exposed)).toMatchObject({ code: 0 });
      expect(scheduler().match(/(?<=host: |bind-address=).*/g)).toEqual(['127.0.0.1', ...Array(4).fill('10.0.0.2')]);
      expect(manifests()[2]).toContain('--listen-metrics-urls=http://127.0.0.1:2381,http://10.0.0.3:2381');
      expect(patches().filter((name) => name.includes('-metrics'))).toHaveLength(3);
      expect(await findings(exposed, lock)).toEqual([]);
      expect(await reconfigure({}, { lock })).toMatchObject({ code: 0 });
      expect([scheduler(), patches(), manifests().join().includes(',http://10.')]).toEqual([...before, false]);
    });
  });

  itAtLength('several interrupted changes are rolled back without a question', async () => {
    const before = disks();
    for (const [changes, masters] of [
      [flag('2h'), '12'],
      [flag('3h'), '1'],
      [{}, '1'],
      [{}, '123'],
    ]) {
      expect(await reconfigure(changes, { masters })).toMatchObject({ code: 0 });
    }
    expect(disks()).toEqual(before);
  });

  itAtLength('a change without marks, as 0.4.0 leaves it, is found, and rolled back after a question', async () => {
    const before = disks();
    await reconfigure(flag('2h'), { masters: '1' });
    await onHost(FIRST, 'rm -r /var/lib/kvorum/unfinished-settings');
    expect(await findings()).toContain('problem control-plane-differs master-1 kube-apiserver --event-ttl');
    expect(await reconfigure({})).toMatchObject({ code: 30 });
    expect(await reconfigure({}, { typed: CONFIRMS })).toMatchObject({ code: 0 });
    expect(disks()).toEqual(before);
  });
});
