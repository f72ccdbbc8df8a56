import { spawn, spawnSync } from 'node:child_process';
import {
  chmodSync,
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';

import { App, Chart, Testing, Yaml } from 'cdk8s';
import { loadAll } from 'js-yaml';
import { Findings, SecretValue } from 'kvorum';
import { DeckhouseArchiveCopy } from 'kvorum/deckhouse';
import { AgeEncryption, EtcdBackup, EtcdVersion, RcloneRemote, ResticRepository } from 'kvorum/etcd';
import type { EtcdBackupProps } from 'kvorum/etcd';

import { ETCD_VERSIONS, etcdJudges, EtcdServer, TRIED_VERSIONS } from '../../judges/etcd/etcd';
import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import type { PodOptions, PodRun, PodSpec } from '../../judges/kubernetes/pod';
import { podScriptFaults } from '../../judges/kubernetes/pod-script';
import { freePorts } from '../../judges/loopback';
import { smallImage } from '../../judges/machine/busybox';
import { must, run, until } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { modeOf, newFolder, removeFolder } from '../../support/folders';
import { AT_LENGTH } from '../../support/seed';
import { FetchingProject } from './fetching-project';
import { pathOfPrograms, programOf, runJobPod } from './restore-pods';

const TOOLS = 'docker.io/curlimages/curl:8.14.1';
const AGE = 'registry.example.com/age:1.2.1';
const RESTIC = { image: 'docker.io/restic/restic:0.18.0', secretName: 'restic' };
const RCLONE = { image: 'docker.io/rclone/rclone:1.70.0', secretName: 'rclone', destination: 'SITE:etcd/prod' };

interface CronJob {
  readonly metadata: { readonly name: string };
  readonly spec: { readonly jobTemplate: { readonly spec: { readonly template: { readonly spec: PodSpec } } } };
}

/** The CronJobs as they are in the YAML that a plain app writes. */
function manifestsOf(version: string, props: Partial<EtcdBackupProps> = {}): readonly CronJob[] {
  const app = new App();
  const chart = new Chart(app, 'etcd', { namespace: 'kube-system' });
  const backup = new EtcdBackup(chart, 'etcd-backup', {
    version: EtcdVersion.of(version),
    image: `registry.example.com/etcd:${version}.30-0`,
    toolImage: TOOLS,
    hostPath: '/var/backups/etcd',
    node: 'master-0',
    keep: 2,
    minimumFree: 0,
    drill: {},
    ...props,
  });
  Findings.of(backup).acknowledge('KV4522', 'the test looks at the node');
  return loadAll(Yaml.stringify(...(Testing.synth(chart) as unknown[]))) as CronJob[];
}

const podOf = (job: CronJob | undefined): PodSpec => job!.spec.jobTemplate.spec.template.spec;

const judges = [...etcdJudges, 'curl', 'shellcheck', 'busybox', 'restic', 'rclone', 'age', 'age-keygen'] as const;
const KEYS = 30;

describeConformance('the backup', { judges }, () => {
  describe.each(TRIED_VERSIONS)('of etcd %s', (version) => {
    // The gate tries the faults, and what is done with a snapshot afterwards, with one version. The deep tier tries all.
    const triesAll = AT_LENGTH || version === '3.6';
    const once = triesAll ? it : () => undefined;
    let server: EtcdServer;
    let folder: string;
    beforeAll(async () => {
      server = await EtcdServer.start(version);
      await server.put('/registry/configmaps/default/c', KEYS);
    });
    beforeEach(() => {
      folder = newFolder();
      mkdirSync(join(folder, 'backups'));
    });
    afterEach(() => removeFolder(folder));
    afterAll(() => server.stop());

    const backups = () => readdirSync(join(folder, 'backups')).sort();

    const runPod = (spec: PodSpec, options: Partial<PodOptions> = {}) =>
      runJobPod(spec, server, { ...options, volumes: { backups: join(folder, 'backups'), ...options.volumes } });

    /** A new pair of keys: the public one, and the folder with the private one, as its Secret is mounted. */
    async function ageKey(): Promise<{ readonly recipient: string; readonly identity: string }> {
      const identity = join(folder, 'secret');
      mkdirSync(identity);
      const { stderr } = await run(judge('age-keygen'), ['--output', join(identity, 'identity')]);
      return { recipient: /Public key: (age1\w+)/.exec(stderr)![1]!, identity };
    }

    /** Backups that look like earlier ones, of this cluster, with revision 1. */
    async function earlier(...stamps: readonly string[]): Promise<void> {
      const { stdout } = await server.etcdctl('endpoint', 'status', '-w', 'json');
      const cluster = /"cluster_id":(\d+)/.exec(stdout)?.[1];
      for (const stamp of stamps) {
        const path = join(folder, 'backups', `etcd-${stamp}`);
        mkdirSync(path);
        writeFileSync(join(path, 'manifest.json'), `{"clusterId":"${cluster}","revision":"1","keys":"1"}\n`);
      }
    }
    const OLD = ['20250101T000000Z', '20250102T000000Z', '20250103T000000Z'];

    it('saves, verifies and stores a backup, which the drill restores', async () => {
      const [backup, drill] = manifestsOf(version);
      expect(await runPod(podOf(backup))).toBeUndefined();
      const [name = ''] = backups();
      expect(backups()).toEqual([expect.stringMatching(/^etcd-\d{8}T\d{6}Z$/)]);
      const stored = join(folder, 'backups', name);
      expect(readdirSync(stored).sort()).toEqual(['SHA256SUMS', 'manifest.json', 'members.json', 'snapshot.db']);
      const manifest = JSON.parse(readFileSync(join(stored, 'manifest.json'), 'utf8'));
      expect(manifest).toMatchObject({
        version: 1,
        keys: String(KEYS),
        revision: String(KEYS + 1),
        keysCompared: true,
        etcdVersion: expect.stringContaining(version),
        bytes: readFileSync(join(stored, 'snapshot.db')).length,
      });
      expect(JSON.parse(readFileSync(join(stored, 'members.json'), 'utf8')).members).toHaveLength(1);
      expect(await runPod(podOf(drill))).toBeUndefined();

      // What is stored is what the drill reads.
      const bytes = readFileSync(join(stored, 'snapshot.db'));
      bytes[1000]! ^= 1;
      writeFileSync(join(stored, 'snapshot.db'), bytes);
      expect(await runPod(podOf(drill))).toMatchObject({ container: 'check' });
    });

    once('keeps as many as it is told, the newest, and touches nothing else', async () => {
      await earlier(...OLD);
      mkdirSync(join(folder, 'backups/etcd-by-hand'));
      mkdirSync(join(folder, 'backups/etcd-20240101T000000Z'));
      expect(await runPod(podOf(manifestsOf(version)[0]))).toBeUndefined();
      const [unfinished, third, fresh, byHand, ...more] = backups();
      expect([unfinished, third, byHand, more]).toEqual([
        'etcd-20240101T000000Z',
        'etcd-20250103T000000Z',
        'etcd-by-hand',
        [],
      ]);
      expect(fresh).toMatch(/^etcd-20[3-9]\d|^etcd-202[6-9]/);
    });

    once('continues after a restore, and keeps the last backup from before it', async () => {
      await earlier(...OLD);
      lastManifest(folder, '"revision":"999"');
      const spec = podOf(manifestsOf(version, { keep: 1 })[0]);
      expect(await runPod(spec)).toMatchObject({ container: 'prune' });
      expect(backups()).toHaveLength(OLD.length + 1);
      // Backups are named by the second.
      await new Promise((resolve) => setTimeout(resolve, 1000));
      expect(await runPod(spec)).toBeUndefined();
      expect(backups()).toEqual(['etcd-20250103T000000Z', expect.any(String)]);
    });

    once('keeps the new one when the clock of the node was ahead before', async () => {
      await earlier('20990101T000000Z', '20990102T000000Z');
      expect(await runPod(podOf(manifestsOf(version, { keep: 1 })[0]))).toBeUndefined();
      expect(backups()).toEqual([expect.not.stringMatching('2099')]);
    });

    describe('fails and prunes nothing', () => {
      if (!triesAll) return;
      const snapshotOf = (pod: PodRun) => join(pod.volume('work'), 'snapshot.db');
      const change = (file: string, at: (size: number) => number) => {
        const bytes = readFileSync(file);
        bytes[at(bytes.length)]! ^= 1;
        writeFileSync(file, bytes);
      };

      const faults: readonly (readonly [string, string, PodOptions['before'], RegExp])[] = [
        ['a byte has flipped', 'restore', { restore: (pod) => change(snapshotOf(pod), (size) => size >> 1) }, /./],
        ['the snapshot is half', 'restore', { restore: (pod) => truncateSync(snapshotOf(pod), 8192) }, /./],
        ['the hash is missing', 'restore', { restore: (pod) => cut(snapshotOf(pod)) }, /./],
        [
          'the restore did nothing, and said that all is well',
          'verify',
          { serve: (pod) => rmSync(join(pod.volume('work'), 'restored'), { recursive: true }) },
          /the restored store does not answer/,
        ],
        [
          'the snapshot is an older one',
          'verify',
          { verify: (pod) => setJson(join(pod.volume('work'), 'status.json'), /"revision":"\d+"/, '"revision":"999"') },
          /older than this run: revision 31, the member was at 999/,
        ],
        [
          'the cluster has gone back: the new one is there',
          'prune',
          { verify: () => lastManifest(folder, '"revision":"999"') },
          /the cluster has gone back behind etcd-20250103T000000Z: it was restored, or has lost data/,
        ],
        [
          'what was stored is gone before the prune',
          'prune',
          { prune: () => rmSync(join(folder, 'backups', backups().at(-1)!, 'snapshot.db')) },
          /damaged, nothing is pruned/,
        ],
      ];
      it.each(faults)('when %s', async (_summary, container, before, says) => {
        await earlier(...OLD);
        const spec = podOf(manifestsOf(version)[0]);
        const short = { ...spec, initContainers: spec.initContainers!.map((c) => patient(c)) };
        const ended = await runPod(short, { before });
        expect([ended?.container, ended?.stderr]).toEqual([container, expect.stringMatching(says)]);
        expect(backups().filter((name) => OLD.includes(name.slice(5)))).toHaveLength(OLD.length);
        if (container !== 'prune') expect(backups()).toHaveLength(OLD.length);
      });

      it('when the disk is too full for another backup, before saving it', async () => {
        await earlier(...OLD);
        // No disk has more free than it has.
        const spec = withValue(podOf(manifestsOf(version)[0]), 'MIN_FREE', '101');
        const ended = await runPod(spec);
        expect([ended?.container, ended?.stderr]).toEqual([
          'prepare',
          expect.stringMatching(/KiB more in .*backups would leave less than 101 % of the disk free/),
        ]);
        expect(backups()).toEqual(OLD.map((stamp) => `etcd-${stamp}`));
      });

      it.each(['save', 'restore', 'store'])('when %s is no longer writable', async (name) => {
        await earlier(...OLD);
        const spec = podOf(manifestsOf(version)[0]);
        const small = spec.initContainers!.map((c) => (c.name === name ? { ...c, fileLimit: 8 } : c));
        expect(await runPod({ ...spec, initContainers: small })).toMatchObject({ container: name });
        expect(backups()).toEqual(OLD.map((stamp) => `etcd-${stamp}`));
      });

      // A real disk that is full, where the tests may mount one.
      for (const container of mayMount() ? (['save', 'store'] as const) : []) {
        it(`when the disk is full in ${container}`, async () => {
          const disk = join(folder, 'disk');
          mkdirSync(disk);
          await must('mount', ['-t', 'tmpfs', '-o', 'size=600m', 'none', disk]);
          try {
            await earlier(...OLD);
            const volume = container === 'save' ? 'work' : 'backups';
            if (volume === 'backups') cpSync(join(folder, 'backups'), disk, { recursive: true });
            // Another program takes the room in the meantime.
            const fill = () => run('dd', ['if=/dev/zero', `of=${disk}/other`, 'bs=1M']).then(() => undefined);
            const ended = await runPod(podOf(manifestsOf(version)[0]), {
              volumes: { [volume]: disk },
              before: { [container]: fill },
            });
            expect([ended?.container, ended?.stderr]).toEqual([container, expect.stringMatching(/no space left/i)]);
            const left = readdirSync(volume === 'backups' ? disk : join(folder, 'backups'));
            expect(left.filter((n) => n !== 'other').sort()).toEqual(OLD.map((stamp) => `etcd-${stamp}`));
          } finally {
            await must('umount', [disk]);
          }
        });
      }

      it("when the restored keys are not the member's", async () => {
        const other = await EtcdServer.start(version);
        try {
          // The same revision, other keys.
          for (let i = 0; i < KEYS; i += 1) await other.put('/registry/one/', 1);
          const snapshot = await other.save('other.db');
          const swap = (pod: PodRun) => copyFileSync(snapshot, snapshotOf(pod));
          const ended = await runPod(podOf(manifestsOf(version)[0]), { before: { restore: swap } });
          expect([ended?.container, ended?.stderr]).toEqual([
            'verify',
            expect.stringMatching(/the restored store has 1 keys, the member at revision 31: .*"count":"30"/),
          ]);
        } finally {
          await other.stop();
        }
      });

      it('when the member does not respond', async () => {
        await earlier(...OLD);
        const [backup] = manifestsOf(version, { endpoint: 'https://nobody.invalid:1' });
        expect(await runPod(podOf(backup))).toMatchObject({ container: 'prepare' });
        expect(backups()).toHaveLength(OLD.length);
      });
    });

    describe('with an off-cluster copy', () => {
      if (!triesAll) return;
      const resticPod = (RESTIC_REPOSITORY = join(folder, 'repository')) =>
        withEnv(podOf(manifestsOf(version, { offCluster: new ResticRepository(RESTIC) })[0]), {
          RESTIC_REPOSITORY,
          RESTIC_PASSWORD: 'x',
        });
      beforeEach(() => earlier(...OLD));

      it('stores and prunes on the node, and then fails, if the storage cannot be reached', async () => {
        expect(await runPod(resticPod('/proc/nonexistent'))).toMatchObject({ container: 'copy-off-cluster' });
        expect(backups()).toEqual([`etcd-${OLD.at(-1)}`, expect.any(String)]);
      });

      it('makes the copy, and then fails, if nothing may be pruned', async () => {
        lastManifest(folder, '"revision":"999"');
        expect(await runPod(resticPod())).toMatchObject({
          container: 'report',
          stderr: expect.stringMatching(/^etcd-backup: the cluster has gone back/),
        });
        expect(readdirSync(join(folder, 'repository/snapshots'))).toHaveLength(1);
        expect(backups()).toHaveLength(OLD.length + 1);
      });
    });

    once('goes on storing and pruning if an old backup cannot be removed, and each run names it', async () => {
      await earlier(...OLD);
      const stuck = `.incomplete-old-etcd-${OLD[1]}`;
      chmodSync(join(folder, 'backups', `etcd-${OLD[1]}`), 0o500);
      const spec = podOf(manifestsOf(version, { keep: 1 })[0]);
      for (let day = 0; day < 2; day += 1) {
        const before = backups();
        expect(await runPod(spec)).toMatchObject({ container: 'prune', stderr: expect.stringContaining(stuck) });
        expect(backups()).toEqual([stuck, expect.stringMatching(/^etcd-/)]);
        expect(before).not.toContain(backups()[1]);
        utimesSync(join(folder, 'backups', stuck), 0, 0);
        const second = Math.floor(Date.now() / 1000);
        await until('a new second has begun', () => Date.now() >= (second + 1) * 1000);
      }
      chmodSync(join(folder, 'backups', stuck), 0o700);
      expect(await runPod(spec)).toBeUndefined();
      expect(backups()).toHaveLength(1);
    });

    it('on the host network, does not expose the restored store to other clients', async () => {
      const answers: boolean[] = [];
      const ask = async (pod: PodRun) => {
        const [url = ''] = /https:\/\/127\.0\.0\.1:\d+/.exec(pod.programs.log('serve')) ?? [];
        const client = [`--cert=${server.pki}/healthcheck-client.crt`, `--key=${server.pki}/healthcheck-client.key`];
        for (const [certificate, from] of [
          [client, url],
          [[], url],
          [[], url.replace('https', 'http')],
        ] as const) {
          const flags = [
            '--silent',
            '--insecure',
            '--max-time',
            '5',
            '--data',
            '{}',
            ...certificate.flatMap((f) => f.split('=')),
          ];
          const { stdout } = await run(judge('curl'), [...flags, `${from}/v3/maintenance/status`]);
          answers.push(stdout.includes('raftIndex'));
        }
      };
      const [backup] = manifestsOf(version, { hostNetwork: true });
      expect(podOf(backup)).toMatchObject({ hostNetwork: true });
      expect(await runPod(podOf(backup), { before: { store: ask } })).toBeUndefined();
      expect(answers).toEqual([true, false, false]);
      expect(backups()).toHaveLength(1);
    });

    once('goes off the cluster by age and rclone, and comes back', async () => {
      const { recipient, identity } = await ageKey();
      const remote = { RCLONE_CONFIG_SITE_TYPE: 'alias', RCLONE_CONFIG_SITE_REMOTE: join(folder, 'site') };
      const encryption = new AgeEncryption({ image: AGE, recipients: [recipient], identitySecretName: 'age' });
      const offCluster = new RcloneRemote(RCLONE);
      const [backup, drill] = manifestsOf(version, { encryption, offCluster });
      expect(await runPod(withEnv(podOf(backup), remote))).toBeUndefined();
      const site = join(folder, 'site/etcd/prod/etcd-backup/clusters/unnamed/etcd-backup-29377860-abcde');
      const files = ['SHA256SUMS', 'manifest.json', 'members.json', 'snapshot.db.age'];
      expect(readdirSync(join(folder, 'backups', backups()[0]!)).sort()).toEqual(files);
      expect(
        readdirSync(site)
          .filter((name) => !/^(owner_|complete$)/.test(name))
          .sort(),
      ).toEqual(files);
      const options = { volumes: { identity } };
      expect(await runPod(withEnv(podOf(drill), remote), options)).toBeUndefined();
      // A key that is not the one of a recipient.
      rmSync(join(identity, 'identity'));
      await run(judge('age-keygen'), ['--output', join(identity, 'identity')]);
      expect(await runPod(withEnv(podOf(drill), remote), options)).toMatchObject({ container: 'decrypt' });
    });

    /** Runs the backup with the Secret of a project. */
    async function copyOffCluster(props: Partial<EtcdBackupProps>): Promise<FetchingProject> {
      const image = `registry.example.com/etcd:${version}.30-0`;
      const all = { version: EtcdVersion.of(version), image, toolImage: TOOLS, hostPath: '/srv/etcd', ...props };
      const project = new FetchingProject(folder, (cluster) => new EtcdBackup(cluster, 'etcd-backup', all));
      const [cronJob] = loadAll(readFileSync(join(folder, 'dist/prod.k8s.yaml'), 'utf8')) as CronJob[];
      expect(await runPod(withEnv(withValue(podOf(cronJob), 'MIN_FREE', '0'), project.variables))).toBeUndefined();
      return project;
    }

    async function expectRestorable(project: FetchingProject, ...args: readonly string[]): Promise<void> {
      const { code, stdout, stderr } = await project.fetch(...args);
      expect([code, stderr]).toEqual([0, expect.stringMatching(/was made at 2[\d :-]+ UTC/)]);
      const snapshot = stdout.trimEnd();
      expect(modeOf(join(snapshot, '..'))).toBe('0700');
      const tool = programOf(version, version === '3.4' ? 'etcdctl' : 'etcdutl');
      await must(tool, ['snapshot', 'restore', snapshot, `--data-dir=${snapshot}.restored`]);
    }

    const failure = (code: number, words: string) => ({ code, stdout: '', stderr: expect.stringContaining(words) });

    once('fetch-backup.sh gets a restic copy with the credentials of the project', async () => {
      const password = `it's "$HOME" \\`;
      const environment = {
        RESTIC_REPOSITORY: join(folder, 'repository'),
        RESTIC_PASSWORD: SecretValue.unsafePlainText(`${password}\n`),
      };
      const project = await copyOffCluster({ offCluster: new ResticRepository({ ...RESTIC, environment }) });
      expect([project.variables.RESTIC_PASSWORD, modeOf(project.script.replace(/sh$/, 'env'))]).toEqual([
        password,
        '0600',
      ]);
      await expectRestorable(project);
      expect((await project.fetch('--list')).stdout).toMatch(
        /^TIME .*\n\d{8}T\d{6}Z +prod\/etcd-\d+ +192\.0\.2\.1 +\w{8}\n$/,
      );
      expect(await project.fetch('--own-environment')).toEqual(failure(1, 'Export the variables of the Secret restic'));
      expect(await project.fetch('--copy')).toEqual(failure(2, 'needs a value'));
      await must(judge('shellcheck'), [project.script]);
    });

    once('fetch-backup.sh decrypts an rclone copy from a server, and rejects a damaged one', async () => {
      const { recipient, identity } = await ageKey();
      const site = join(folder, 'site');
      mkdirSync(site);
      const address = `127.0.0.1:${(await freePorts(1))[0]}`;
      const env = { HOME: folder };
      const store = spawn(
        judge('rclone'),
        ['serve', 'webdav', site, `--addr=${address}`, '--user=backup', '--pass=word'],
        { env, stdio: 'ignore' },
      );
      try {
        await until('the store answers', () => fetch(`http://${address}`).then(Boolean, () => false));
        const environment = {
          RCLONE_CONFIG_STORE_TYPE: 'webdav',
          RCLONE_CONFIG_STORE_URL: `http://${address}`,
          RCLONE_CONFIG_STORE_USER: 'backup',
          RCLONE_CONFIG_STORE_PASS: SecretValue.unsafePlainText(
            await must(judge('rclone'), ['obscure', 'word'], { env }),
          ),
        };
        const project = await copyOffCluster({
          offCluster: new RcloneRemote({ ...RCLONE, destination: 'store:prod', environment }),
          encryption: new AgeEncryption({ image: AGE, recipients: [recipient] }),
        });
        const key = ['--identity', join(identity, 'identity')];
        expect(await project.fetch()).toEqual(failure(2, '--identity FILE'));
        await must(judge('age-keygen'), ['--output', join(folder, 'other')]);
        expect(await project.fetch('--identity', join(folder, 'other'))).toEqual(failure(1, 'cannot be decrypted'));
        const [secret] = /AGE-SECRET\S+/.exec(readFileSync(join(folder, 'other'), 'utf8'))!;
        expect(await project.fetch('--identity', secret)).toEqual(failure(2, 'file [possible-secret] cannot be read'));
        expect(readdirSync(join(folder, 'new home/.kvorum/fetched/prod'))).toEqual([]);
        await expectRestorable(project, ...key);

        const [copy] = /clusters\S+/.exec((await project.fetch('--list')).stdout)!;
        await expectRestorable(project, ...key, '--copy', copy, '--to', folder);
        writeFileSync(join(site, 'prod/etcd-backup', copy, 'snapshot.db.age'), 'damage', { flag: 'r+' });
        expect(await project.fetch(...key)).toEqual(failure(1, 'damaged'));
      } finally {
        store.kill();
      }
    });

    once("fetch-backup.sh gets Deckhouse's archive, with the keys next to it", async () => {
      const { recipient, identity } = await ageKey();
      const environment = {
        RCLONE_CONFIG_SITE_TYPE: 'alias',
        RCLONE_CONFIG_SITE_REMOTE: SecretValue.unsafePlainText(folder),
      };
      const offCluster = new RcloneRemote({ ...RCLONE, environment });
      const encryption = new AgeEncryption({ image: AGE, recipients: [recipient] });
      const props = { toolImage: TOOLS, offCluster, encryption, withKeys: true, namespace: 'kube-system' };
      const project = new FetchingProject(folder, (cluster) => new DeckhouseArchiveCopy(cluster, 'copy', props));
      mkdirSync(join(folder, 'etcd/prod/copy/latest'), { recursive: true });
      const names = ['etcd-backup.tar.gz', 'kubernetes.tar'];
      for (const name of names) {
        await must('tar', ['-caf', name, 'backups'], { cwd: folder });
        await must(judge('age'), ['-r', recipient, '-o', `etcd/prod/copy/latest/${name}.age`, name], { cwd: folder });
      }
      cpSync(join(folder, 'etcd/prod/copy/latest'), join(folder, 'etcd/prod/copy/by-hand'), { recursive: true });
      const { stdout, stderr } = await project.fetch('--identity', join(identity, 'identity'));
      expect(stderr).toContain('warning: some copies have no time');
      const archive = stdout.trimEnd();
      expect(readFileSync(archive)).toEqual(readFileSync(join(folder, 'etcd-backup.tar.gz')));
      expect(readdirSync(join(archive, '..')).sort()).toEqual(names);
    });

    once('keeps young backups beyond the number', async () => {
      await earlier(...OLD);
      const path = join(folder, 'backups', 'etcd-20250102T000000Z', 'manifest.json');
      writeFileSync(path, `{"seconds":${Math.floor(Date.now() / 1000) - 6 * 86_400},"revision":"1"}\n`);
      expect(await runPod(podOf(manifestsOf(version, { keep: 1, keepDays: 7 })[0]))).toBeUndefined();
      expect(backups()).toEqual(['etcd-20250102T000000Z', expect.any(String)]);
    });

    once('leaves backups alone that a newer version has stored', async () => {
      await earlier(...OLD);
      const path = join(folder, 'backups', 'etcd-20250102T000000Z', 'manifest.json');
      writeFileSync(path, '{"version":2,"revision":"1"}\n');
      expect(await runPod(podOf(manifestsOf(version, { keep: 1 })[0]))).toBeUndefined();
      expect(backups()).toEqual(['etcd-20250102T000000Z', expect.any(String)]);
    });

    once('holds the keys of the control plane, encrypted', async () => {
      const { recipient, identity } = await ageKey();
      mkdirSync(join(folder, 'kubernetes-pki/etcd'), { recursive: true });
      writeFileSync(join(folder, 'kubernetes-pki/etcd/ca.key'), 'key of the CA');
      writeFileSync(join(folder, 'encryption.yaml'), 'key of Secrets');
      const [backup] = manifestsOf(version, {
        encryption: new AgeEncryption({ image: AGE, recipients: [recipient], identitySecretName: 'age' }),
        controlPlaneFiles: { encryptionConfigPath: '/etc/kubernetes/encryption.yaml' },
      });
      const volumes = {
        'control-plane': join(folder, 'kubernetes-pki'),
        'encryption-config': join(folder, 'encryption.yaml'),
      };
      expect(await runPod(podOf(backup), { volumes })).toBeUndefined();
      const stored = join(folder, 'backups', backups()[0]!);
      const files = ['SHA256SUMS', 'control-plane.tar.age', 'manifest.json', 'members.json', 'snapshot.db.age'];
      expect(readdirSync(stored).sort()).toEqual(files);
      const archive = join(folder, 'control-plane.tar');
      const key = ['--identity', join(identity, 'identity'), '--output', archive];
      await must(judge('age'), ['--decrypt', ...key, join(stored, 'control-plane.tar.age')]);
      expect(await must('tar', ['-xOf', archive])).toBe('key of the CAkey of Secrets');
    });

    once('skips the comparison if the revision has been compacted meanwhile', async () => {
      const compact = async () => {
        await server.put('/registry/later/', 2);
        const { stdout } = await server.etcdctl('endpoint', 'status', '-w', 'json');
        await server.etcdctl('compact', /"revision":(\d+)/.exec(stdout)![1]!);
      };
      expect(await runPod(podOf(manifestsOf(version)[0]), { before: { verify: compact } })).toBeUndefined();
      const manifest = readFileSync(join(folder, 'backups', backups()[0]!, 'manifest.json'), 'utf8');
      expect(JSON.parse(manifest)).toMatchObject({ keysCompared: false, keys: String(KEYS) });
    });

    once('runs on BusyBox and curl, the same', async () => {
      const path = await smallImage(join(folder, 'bin'));
      const program = (image: string, name: string) => (image === TOOLS ? join(path, 'sh') : programOf(version, name));
      const [backup, drill] = manifestsOf(version);
      await earlier(...OLD);
      expect(await runPod(withPath(podOf(backup), path), { program })).toBeUndefined();
      expect(backups()).toHaveLength(2);
      expect(await runPod(withPath(podOf(drill), path), { program })).toBeUndefined();
    });

    once('the drill fails when the newest backup is too old', async () => {
      const [backup, drill] = manifestsOf(version, { drill: { maxAge: '1h' } });
      expect(await runPod(podOf(backup))).toBeUndefined();
      const stored = join(folder, 'backups', backups()[0]!);
      setJson(join(stored, 'manifest.json'), /"seconds":\d+/, '"seconds":1000000000');
      const sums = await must('/bin/sh', ['-c', 'sha256sum manifest.json members.json snapshot.db'], { cwd: stored });
      writeFileSync(join(stored, 'SHA256SUMS'), sums);
      const ended = await runPod(podOf(drill));
      expect([ended?.container, ended?.stderr]).toEqual(['check', expect.stringContaining('seconds old')]);
    });

    once('clears away what a run has left that was ended in the middle', async () => {
      const left = join(folder, 'backups/.incomplete-20250101T000000Z');
      mkdirSync(left);
      utimesSync(left, 1_700_000_000, 1_700_000_000);
      mkdirSync(join(folder, 'backups/.incomplete-20260101T000000Z'));
      expect(await runPod(podOf(manifestsOf(version)[0]))).toBeUndefined();
      expect(existsSync(left)).toBe(false);
      expect(backups()).toContain('.incomplete-20260101T000000Z');
    });
  });
});

/** The variables of the Secret that the containers take theirs from. */
function withEnv(spec: PodSpec, values: Readonly<Record<string, string>>): PodSpec {
  const more = Object.entries({ PATH: pathOfPrograms(), ...values }).map(([name, value]) => ({ name, value }));
  return {
    ...spec,
    initContainers: spec.initContainers?.map((c) => ('envFrom' in c ? { ...c, env: [...(c.env ?? []), ...more] } : c)),
  };
}

function withValue(spec: PodSpec, name: string, value: string): PodSpec {
  const env = (c: { env?: readonly { name: string }[] }) => c.env?.map((e) => (e.name === name ? { name, value } : e));
  return { ...spec, initContainers: spec.initContainers?.map((c) => ({ ...c, env: env(c) })) };
}

function withPath(spec: PodSpec, path: string): PodSpec {
  const on = (c: PodSpec['containers'][number]) => ({ ...c, env: [...(c.env ?? []), { name: 'PATH', value: path }] });
  const { initContainers, containers } = spec;
  return { ...spec, initContainers: initContainers?.map(on), containers: containers.map(on) };
}

function mayMount(): boolean {
  const folder = newFolder();
  const mounted = spawnSync('mount', ['-t', 'tmpfs', '-o', 'size=64k', 'none', folder]).status === 0;
  if (mounted) spawnSync('umount', [folder]);
  removeFolder(folder);
  return mounted;
}

/** The script waits two minutes for the store; here two seconds do. */
function patient<T extends { readonly command: readonly string[] }>(container: T): T {
  return { ...container, command: container.command.map((arg) => arg.replace('-lt 120', '-lt 5')) };
}

function cut(file: string): void {
  truncateSync(file, readFileSync(file).length - 32);
}

function setJson(file: string, what: RegExp, by: string): void {
  writeFileSync(file, readFileSync(file, 'utf8').replace(what, by));
}

function lastManifest(folder: string, revision: string): void {
  const last = readdirSync(join(folder, 'backups')).sort().at(-1)!;
  setJson(join(folder, 'backups', last, 'manifest.json'), /"revision":"\d+"/, revision);
}

describeConformance('the backup CronJobs', { judges: [...apiServerJudges, 'shellcheck'] }, () => {
  const age = new AgeEncryption({ image: AGE, recipients: [`age1${'q'.repeat(58)}`], identitySecretName: 'age' });
  const restic = new ResticRepository({ ...RESTIC, retention: { keep: 60, keepDays: 30 } });
  const rclone = new RcloneRemote({ ...RCLONE, retention: { keep: 60 } });
  const variants = ETCD_VERSIONS.flatMap((version) => [
    manifestsOf(version),
    manifestsOf(version, { offCluster: restic, node: undefined }),
    manifestsOf(version, {
      ...{ offCluster: rclone, encryption: age, suspend: true, timeZone: 'Europe/Berlin' },
      controlPlaneFiles: { encryptionConfigPath: '/etc/kubernetes/encryption.yaml' },
    }),
  ]);

  let api: ApiServer;
  beforeAll(async () => {
    api = await ApiServer.start();
  });
  afterAll(() => api.stop());

  it('are accepted by the API server', async () => {
    for (const manifests of variants) {
      expect(await api.createDryRun(Yaml.stringify(...manifests))).toMatchObject({ accepted: true, stderr: '' });
    }
  });

  it('have scripts that shellcheck accepts and Kubernetes does not change', async () => {
    const containers = variants.flat().flatMap((job) => {
      const { initContainers = [], containers: main } = podOf(job);
      return [...initContainers, ...main];
    });
    const scripts = [...new Set(containers.filter((c) => c.command[0] === '/bin/sh').map((c) => c.command[2]!))];
    expect(scripts).toHaveLength(15);
    for (const script of scripts) expect(await podScriptFaults(script)).toEqual([]);
  });
});
