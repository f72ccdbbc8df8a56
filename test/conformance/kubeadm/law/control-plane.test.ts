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
  const restarts = () => world.changes.filter((line) => line.includes(' stops '));

  /** Runs the runbook for the accepted program with these changes, on the masters whose numbers are given. */
  function reconfigure(changes: Settings, { masters = '123', typed }: { masters?: string; typed?: Typed } = {}) {
    const { folder, read } = synth({ ...ACCEPTED, ...changes }, created);
    const steps = `^(?:copy-|configuration|(?:edits|settings)-master-[${masters}]${masters === '123' ? '|finish' : ''})`;
    const script = read('runbooks/reconfigure-control-plane.sh').replaceAll(
      '$(dirname "$0")/../hosts',
      `${folder}/hosts`,
    );
    return world.run(onlySteps(script, new RegExp(steps)), [], typed);
  }

  async function findings(): Promise<readonly string[]> {
    world.keep('runbook.journal', '');
    const { stdout } = await world.run(synth(ACCEPTED, created).read('runbooks/status.sh'), ['--json']);
    return JSON.parse(stdout)
      .findings.filter(({ id }) => /^(?:control-plane-|kubeadm-config-differs|master-setting-)/.test(id))
      .map(({ severity, id, hosts: names, message }) =>
        [severity, id, ...names, ...(message.match(/kube-apiserver --[\w-]+/g) ?? [])].join(' '),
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
      *'get configmap cluster-info --ignore-not-found'*) ;;
      *'create configmap kubeadm-config'*) cat ;;
      *'replace -f -') cat > "$LAB/stored" ;;`,
    );
    // A component runs while it has a manifest.
    world.override(
      'pgrep',
      `*'-f ^'*kube-[a-z]*' ') [[ $* =~ kube-[a-z-]+ ]]
        if [ -e "/etc/kubernetes/manifests/$BASH_REMATCH.yaml" ]; then echo 100; else echo "$ADDRESS stops $BASH_REMATCH" >> "$LAB/changes"; exit 1; fi ;;`,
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
        installer.replace(/\nmain .*\n$/, "\nmode=install only=('/etc/kubernetes/*.yaml'); put_files\n"),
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
