/** Today's scripts open what those of each release have stored on hosts, in storages and on the operator's machine. */
import { existsSync, readFileSync, rmSync, utimesSync } from 'node:fs';
import { basename, join } from 'node:path';

import { Operation } from 'kvorum/operations';

import { backupScript } from '../../lib/etcd/backup/backup-script';
import { renderRecordScript } from '../../lib/kubeadm/hosts/record';
import { DELIVERY_MARK } from '../../lib/kubeadm/runbooks/authorities/compare';
import { UNFINISHED } from '../../lib/kubeadm/runbooks/settings/unfinished';
import { parseMachineList } from '../../lib/topology/machine-list';
import { skipWithout } from '../judges/shared';
import { clusterOf, filesOf } from '../libvirt/clusters';
import { planOf } from '../runbooks/plan-of';
import { StubHosts } from '../runbooks/scripts/stub-hosts';
import { deckhouseShape, hosts, kubeadmShape } from '../runbooks/shapes';
import { entriesOf, freshFolder, textsBelow } from '../support/folders';
import { silentStderr } from '../support/stderr';
import * as programs from './programs';
import { put, runFunctions } from './programs';
import { CHECKOUT, copySample, library, releasesWith, samplePath } from './samples';

skipWithout({ linux: true });
silentStderr();

const folder = freshFolder();
const at = (path: string): string => join(folder(), path);
const read = (path: string): string => readFileSync(at(path), 'utf8');

describe.each(releasesWith('runbook'))('after a runbook of %s', (release) => {
  let world: StubHosts;
  beforeEach(() => {
    world = new StubHosts(hosts(3));
    copySample(release, 'runbook', world.path('.'));
  });
  afterEach(() => world.end());

  it('the next one accepts the state on the hosts, and continues the journal', async () => {
    const journal = world.find('runbook.journal')!;
    const { code, stdout } = await world.run(planOf(Operation.backUp(), kubeadmShape(3)).script());
    expect([code, stdout]).toEqual([0, expect.not.stringContaining('earlier run')]);
    expect(world.find('runbook.journal')!.slice(0, journal.length)).toBe(journal);
  });

  it('the backup is accepted for a restore', async () => {
    const backups = world.path('home/.kvorum/backups/prod');
    const script = planOf(Operation.restoreCluster(), kubeadmShape(3)).script();
    const snapshot = join(backups, entriesOf(backups)[0]!, 'etcd.db');
    expect(await world.run(script, ['--check', '--snapshot', snapshot])).toMatchObject({ code: 0 });
  });

  it('the addresses lead to the masters while the API is down', async () => {
    world.keep('no-api', '');
    const script = planOf(Operation.backUp(), deckhouseShape(3, { machines: 'cloud' })).script();
    expect(await world.run(script, ['--check'])).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('Using the last known master addresses'),
    });
  });
});

describe.each(releasesWith('host'))('on a host that %s has installed', (release) => {
  const has = (path: string): boolean => existsSync(samplePath(release, `host/var/lib/kvorum/${path}`));
  beforeEach(() => {
    copySample(release, 'host', folder());
    // Git keeps no times. The system's file is older than the first run.
    utimesSync(at('var/lib/kvorum/replaced/proc/self/cwd/replaced'), 1e9, 1e9);
  });

  it('diff lists what was delivered, and writes nothing', () => {
    const items = programs.runInstaller(library, folder(), 'retire diff').split('\n');
    expect(items).toEqual(expect.arrayContaining(['/etc/group', '/proc/self/cwd/created', '/proc/self/cwd/replaced']));
    expect(textsBelow(folder())).toEqual(textsBelow(samplePath(release, 'host')));
  });

  it('install reverts what was delivered', () => {
    programs.runInstaller(library, folder(), 'retire install');
    expect([existsSync(at('created')), read('replaced')]).toEqual([false, 'original']);
    expect(read('commands').trimEnd().split('\n')).toEqual([
      'gpasswd --delete admin sudo',
      ...(has('accounts') ? ['usermod --shell=/bin/sh admin'] : []),
      ...(has('system-parameters') ? ['sysctl --quiet --write vm.swappiness=60'] : []),
    ]);
  });
});

it.each(releasesWith('recorded-host'))("a host's record of %s is continued, and matches today's", (release) => {
  copySample(release, 'recorded-host', folder());
  for (const action of ['begin', 'end', 'start']) {
    programs.runRecordScript(renderRecordScript('/usr/bin'), folder(), action);
    if (action !== 'begin') expect(textsBelow(folder())).toEqual(textsBelow(samplePath(release, 'recorded-host')));
  }
});

describe.each(releasesWith('marked-host'))('a master on which %s has begun changes', (release) => {
  const values = { unfinished: UNFINISHED, mark: DELIVERY_MARK, pki: 'pki', waiting: 'waiting' };
  const run = (line: string): string => runFunctions(CHECKOUT, programs.MARK_FILES, values, folder(), line);
  beforeEach(() => copySample(release, 'marked-host', folder()));

  it('loses the file that the unfinished settings have added', () => {
    for (const path of ['added.yaml', 'etc/kubernetes/manifests/kube-apiserver.yaml']) put(at(path), '');
    run('do_finish_settings master');
    expect(existsSync(at('added.yaml'))).toBe(false);
  });

  it('is restarted for the renewed CA', () => {
    expect(run('is_restart_master master')).toBe('no\n');
  });

  it('recognizes the certificate that was issued', () => {
    put(at('pki/apiserver.crt'), 'an issued certificate\n');
    expect(run('unless_issued_here; echo issued')).toBe('issued\n');
  });
});

it.each(releasesWith('dhctl'))('an interrupted dhctl of %s continues, with its image', (release) => {
  copySample(release, 'dhctl', folder());
  // Otherwise the container would hide an unread record.
  if (existsSync(at('home/.kvorum/dhctl/prod-10.0.0.10/image'))) rmSync(at('container'), { recursive: true });
  expect(programs.runBootstrap(library, folder())).toEqual({ status: 0, stderr: '', deeds: ['continue'] });
});

it.each(releasesWith('cloud'))('the machines and routes of %s are read', (release) => {
  copySample(release, 'cloud', folder());
  const addresses = { address: '10.0.0.10', publicAddress: '192.0.2.10' };
  expect(parseMachineList(read('machines.txt'))).toEqual({
    machines: [{ role: 'master', host: 'master-0', id: 'fhm0', status: 'running', ...addresses }],
    apiAddress: '192.0.2.1',
  });
  const found = runFunctions(CHECKOUT, ['terraform/scripts/routes.sh'], {}, folder(), 'find_cached_gateway');
  expect(found).toBe('master-0 192.0.2.10\n');
});

it.each(releasesWith('libvirt'))('the libvirt domains of %s are recognized, and not restarted', (release) => {
  const files = filesOf(clusterOf(programs.LIBVIRT_PROPS));
  for (const [path, sample] of Object.entries(textsBelow(samplePath(release, 'libvirt')))) {
    const [metadata, mac] = sample.split('\n') as [string, string];
    const xml = files[`libvirt/${basename(path).replace('lab-', '')}`]!;
    put(at(path), xml.replace('<metadata/>', metadata).replace(/<mac .*/, mac));
    put(at(path.replace(/xml$/, 'on')), '');
    for (const [, volume] of xml.matchAll(/file='[^']*\/([^/']+)'/g)) put(at(`${path}/../pool/${volume}`), 'data');
  }
  programs.runLibvirtApply(files, folder());
  expect(existsSync(at('changes'))).toBe(false);
});

it.each(releasesWith('backups'))('a backup of %s passes the restore drill', (release) => {
  const scripts = (['fetch', 'check', 'count'] as const).map(backupScript);
  const output = programs.runBackupSteps(scripts, folder(), samplePath(release, 'backups'));
  expect(output).toBe('etcd-backup: restored, revision 40, 30 keys\n');
});

describe.each(releasesWith('copies'))('a restore chooses the off-cluster copy of %s', (release) => {
  function choose(parse: string, listing: string): string {
    copySample(release, `copies/${listing}`, at('listing'));
    // A restore Pod takes a copy without an owner only on request.
    const owner = readFileSync(samplePath(release, 'copies/rclone.txt'), 'utf8').includes('clusters/') ? '' : 'unknown';
    const line = `${parse} < listing > copies; TMPDIR=. OWNER=${owner} CLUSTER=prod choose_copy copies`;
    const files = ['etcd/jobs/shell-functions.sh', 'etcd/backup/owner.sh', 'etcd/backup/copy-list.sh'];
    return runFunctions(CHECKOUT, files, {}, folder(), line).trimEnd();
  }

  it('with rclone', () => {
    const copy = choose('parse_rclone_files complete', 'rclone.txt');
    expect(read('listing').split('\n')).toContain(`${copy}/snapshot.db`);
  });

  it('with restic', () => {
    const copy = choose('parse_restic_snapshots etcd', 'restic.txt');
    expect(copy).toBe(/^[0-9a-f]{8}/m.exec(read('listing'))![0]);
  });
});
