/** `kvorum apply` for Deckhouse: real etcd and API server, and stand-ins for Deckhouse, docker and dhctl. Each test continues the one before. */
import { readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { Lock } from 'kvorum/operations';

import { expectWhole } from '../../conformance/runbooks/runbooks-on-etcd';
import { CLOUDS } from '../../deckhouse/clouds';
import { base64, PEM } from '../../deckhouse/keys';
import { TestCa } from '../../judges/certificates';
import { provideAdminConf, startComponents } from '../../judges/deckhouse/installed-master';
import { InstallerContainer, SSH_TO_NEW_MASTER } from '../../judges/deckhouse/installer-container';
import { DECKHOUSE, platformNeeds } from '../../judges/deckhouse/release';
import { StaticPlatform } from '../../judges/deckhouse/static-platform';
import { HOSTS } from '../../judges/etcd/etcd-hosts';
import type { Outcome } from '../../judges/run';
import { must } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { modeOf, newFolder, removeFolder, textsBelow } from '../../support/folders';
import { KVORUM, Project } from '../infrastructures/project';

const NAMES = HOSTS.slice(0, 3).map(({ name }) => name);
const REPOSITORY = 'registry.example.com/deckhouse/ee';
const LICENSE = 'license-3f9a1c77';
const DISTRIBUTION = `new Deckhouse({
  release: DeckhouseRelease.of('${DECKHOUSE}'),
  cni: Cni.cilium(),
  deckhouse: { registry: { unmanaged: { imagesRepo: '${REPOSITORY}', license: SecretValue.fromFile('../license') } } },
})`;

describeConformance('kvorum apply for Deckhouse', platformNeeds, () => {
  const certificates = newFolder();
  let platform: StaticPlatform;
  let docker: InstallerContainer;
  let project: Project;
  let adminKey: string;
  const home = (path: string): string => join(platform.hosts.folder, 'operator', path);

  beforeAll(async () => {
    const ca = await TestCa.make(certificates);
    platform = await StaticPlatform.start(DECKHOUSE, ca.certificate);
    for (const name of ['etcd-2', 'etcd-3', 'etcd-9']) await platform.newMachine(name);
    await platform.hosts.shell('etcd-9', 'hostname etcd-1 && rm /etc/kubernetes/admin.conf');
    adminKey = await provideAdminConf(platform, ca);
    await platform.hosts.etcdctl('etcd-1', 'put', 'kept', 'there');
    // The only kubeconfig is the one that apply fetches.
    rmSync(home('.kube'), { recursive: true });
    writeFileSync(home('license'), LICENSE, { mode: 0o600 });
    writeFileSync(home('key'), PEM, { mode: 0o600 });
    newSite('static');
  });
  afterAll(async () => {
    removeFolder(certificates);
    await platform.stop();
  });

  function newSite(name: string): void {
    project = new Project(home(name));
    docker = new InstallerContainer(home(`${name}-docker`), `${REPOSITORY}/install:v${DECKHOUSE}.0`);
    docker.write('login', `license-token:${LICENSE}`);
    docker.write('install', `#!/bin/bash\ncd ${docker.folder} && [ ! -e fails ] && touch installed`);
    docker.write('programs/ssh', SSH_TO_NEW_MASTER);
    symlinkSync(platform.hosts.kubectl!, join(docker.programs, 'kubectl'));
  }

  function kvorum(words: string): Promise<Outcome> {
    const script = [
      `export PATH=${docker.programs}:$PATH KVORUM_SSH='ssh -l ubuntu'`,
      `unset KVORUM_KUBECTL && cd ${project.folder} && exec ${KVORUM.join(' ')} ${words}`,
    ];
    return platform.hosts.operate(platform.hosts.write('kvorum', script.join('\n')), [], '');
  }

  async function expectOutcome(words: string, code: number, text: string): Promise<string> {
    const outcome = await kvorum(words);
    const output = `${outcome.stdout}${outcome.stderr}`;
    if (outcome.code !== code) throw new Error(`kvorum ${words}: exit code ${outcome.code}\n${output}`);
    expect(output).toContain(text);
    return output;
  }

  function writeStaticProgram(masters: number): void {
    project.writeProgram(
      ['deckhouse'],
      `ExistingObjects.of(app).addNodeGroup('worker');
      new MultiMasterCluster(app, 'prod', {
        replicas: ${masters},
        distribution: ${DISTRIBUTION},
        infrastructure: new ExistingHosts({
          masters: ${JSON.stringify(HOSTS.slice(0, masters))},
          ssh: { user: 'ubuntu', privateKey: SecretValue.fromFile('../key') },
        }),
      });`,
    );
  }

  const recorded = (name = 'prod') => Lock.read(project.path('kvorum.lock.json'))?.cluster(name);
  const stepsIn = (output: string): readonly string[] => output.match(/(?<=^\[\d\/\d\] )\S+(?=: done)/gm) ?? [];
  const masterCount = (): Promise<string> => platform.valueOf(['nodegroup', 'master'], '.spec.staticInstances.count');

  test('nothing is created without docker, and nothing follows a failed dhctl', async () => {
    writeStaticProgram(1);
    docker.write('no-daemon', '');
    await expectOutcome('apply --yes', 1, 'docker does not answer');
    expect(docker.lines('deeds')).toEqual([]);
    rmSync(join(docker.folder, 'no-daemon'));
    docker.write('fails', '');
    await expectOutcome('apply --yes', 1, 'the step bootstrap (Install Deckhouse on etcd-1) has failed');
    expect([recorded(), await platform.valueOf(['nodegroups'], '.items[*].metadata.name')]).toEqual([undefined, '']);
  });

  test('the next run continues: manifests, a backup, a kubeconfig and the lock', async () => {
    rmSync(join(docker.folder, 'fails'));
    await startComponents(platform, NAMES);
    const output = await expectOutcome('apply --yes --wait 60', 0, 'prod is running');
    expect(stepsIn(output)).toEqual(['bootstrap', 'apply', 'masters', 'back-up']);
    expect(docker.lines('deeds')).toEqual(['create ubuntu@10.77.0.11 with connection.yml', 'continue']);
    expect(await platform.valueOf(['nodegroups'], '.items[*].metadata.name')).toBe('master');
    expect(Object.keys(textsBelow(home('.kvorum/backups/prod'))).join()).toContain('/etcd.db');
    expect([modeOf(home('.kvorum/prod.conf')), recorded()?.masters]).toEqual(['0600', 1]);
    expect(stepsIn(await expectOutcome('apply --yes', 0, 'status.sh'))).toEqual([]);
  });

  test('one master becomes three, and the held-back objects are applied after the runbook', async () => {
    writeStaticProgram(3);
    const output = await expectOutcome('apply --yes --wait 60', 0, 'Commit kvorum.lock.json');
    expect(stepsIn(output).slice(-2)).toEqual(['scale-masters', 'apply']);
    expect(platform.deeds).toEqual(['join etcd-2', 'join etcd-3']);
    await expectWhole(platform.hosts, NAMES);
    // The runbook only patches, so the annotation of kubectl apply shows that the released manifest was applied.
    const annotation = '.metadata.annotations.kubectl\\.kubernetes\\.io/last-applied-configuration';
    expect(JSON.parse(await platform.valueOf(['moduleconfig', 'global'], annotation))).toMatchObject({
      spec: { settings: { highAvailability: true } },
    });
    expect([await masterCount(), recorded()?.masters, Object.keys(recorded()!.hosts)]).toEqual(['2', 3, NAMES]);
    await expectOutcome('plan', 0, 'nothing changes');
  });

  test('no secret is in the log, an argument, the lock or a file that others can read', () => {
    const key = PEM.split('\n')[1]!;
    const secrets = [LICENSE, key, base64(PEM).slice(0, 80), adminKey];
    const hasSecret = (text: string): boolean => secrets.some((secret) => text.includes(secret));
    const files = ['kvorum.out', 'dist'].flatMap((folder) =>
      Object.entries(textsBelow(project.path(folder))).flatMap(([path, text]) =>
        hasSecret(text) ? `${path} ${modeOf(project.path(`${folder}/${path}`))}` : [],
      ),
    );
    expect(files).toEqual([
      ...['config.yml', 'connection.yml', 'registry-login', 'ssh-key-1'].map((name) => `prod/dhctl/${name} 0600`),
      'prod-secrets.k8s.yaml 0600',
    ]);
    expect(docker.lines('calls').join('\n')).toMatch(/--config \S+ pull registry\.example\.com/);
    expect([docker.lines('calls').join('\n'), project.read('kvorum.lock.json')].filter(hasSecret)).toEqual([]);
  });

  test('without the lock, the running cluster is found and dhctl does not run', async () => {
    rmSync(project.path('kvorum.lock.json'));
    rmSync(home('.kvorum'), { recursive: true });
    await expectOutcome('apply --yes', 1, 'To adopt it, run the same command with --adopt');
    expect(docker.lines('deeds')).toHaveLength(2);
  });

  test('in a cloud, the kubeconfig comes from an address that dhctl has printed, and a lost lock creates nothing', async () => {
    newSite('cloud');
    rmSync(home('key'));
    await must('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', home('key')]);
    const configuration = { ...CLOUDS.aws, sshPublicKey: readFileSync(home('key.pub'), 'utf8').trim() };
    // The stand-in's masters do not have the names that the runbooks expect in a cloud.
    project.writeProgram(
      ['deckhouse'],
      `const infrastructure = new DhctlCloud({ configuration: ${JSON.stringify(configuration)} });
      ExistingObjects.of(app).addNodeGroup('worker');
      new MultiMasterCluster(app, 'cloud', { replicas: 1, distribution: ${DISTRIBUTION}, infrastructure, runbooks: false });`,
    );
    await platform.kubectl(['delete', 'nodegroup', 'master']);
    await platform.kubectl(['delete', 'secret', 'kvorum-applied', '-n', 'kube-system']);
    // 192.0.2.10 is the public address of the first master.
    await platform.hosts.shell('etcd-1', 'ip address add 192.0.2.10/32 dev eth0');
    await platform.hosts.operate(platform.hosts.write('route', 'ip route add 192.0.2.10 dev br0'));
    await expectOutcome('apply --yes --wait 1', 1, 'it has no node cloud-master-N');
    await platform.kubectl(['create', '--filename=-'], {
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name: 'cloud-master-0' },
    });
    await expectOutcome('apply --yes --wait 1', 1, 'cloud-master-0 does not work yet: it is not a node');
    await platform.addNode('cloud-master-0', '10.77.0.11');

    await expectOutcome('apply --yes --wait 60', 0, 'cloud is running');
    expect(readFileSync(home('.kvorum/cloud.conf'), 'utf8')).toContain('server: https://192.0.2.10:6443');
    expect(await platform.valueOf(['nodegroup', 'master'], '.spec.nodeType')).toBe('CloudPermanent');
    expect(recorded('cloud')?.masters).toBe(1);

    rmSync(project.path('kvorum.lock.json'));
    await expectOutcome('apply --yes', 1, 'there is a control plane on 192.0.2.10');
    expect(docker.lines('deeds')).toEqual(['create ubuntu@cloud with key']);
  });
});
