/**
 * Two teams whose clusters have other addresses, but share other things at random. No command that is meant for one
 * changes the other. `two-teams` has the same law for the objects of clusters at the same addresses.
 */
import { cpSync, existsSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';

import type { CommandName } from '../../../lib/cli/args/command-table';
import { ALL } from '../../../lib/cli/args/command-table';
import { describeConformance } from '../../judges/shared';
import { freshFolder, pathsBelow } from '../../support/folders';
import { AT_LENGTH, randomNumbers, SEED } from '../../support/seed';
import { Site, write } from './site';
import { ToyProject } from './toy-project';

const SHARED = ['name', 'home', 'secrets', 'output', 'hypervisor', 'lock'] as const;
type Shared = (typeof SHARED)[number];

/** What a pair must and must not share, and its state, so that a short run has the dangerous ones too. The rest is random. */
const CONFLICTS: readonly Partial<Record<Shared | 'hasBegunRunbook', boolean>>[] = [
  // Nothing stops this pair's commands, so it also shows that they reach their own cluster.
  { name: true, output: true, home: true, lock: false, hypervisor: false, hasBegunRunbook: false },
  { name: true, secrets: true, lock: true, output: false, hypervisor: false },
  { name: false, secrets: true, hypervisor: true },
  // Our commands find their output in our folder, and in it a runbook that they have begun.
  { name: true, secrets: true, hypervisor: true, lock: false, output: true, hasBegunRunbook: true },
  ...(AT_LENGTH ? [{}] : []),
];

/** The arguments of each command, with every consent that an option can give. */
const ARGUMENTS: Readonly<Record<CommandName, string>> = {
  init: '--yes',
  check: 'dist',
  import: 'dist',
  'import-modules': 'cdk8s.yaml',
  explain: 'KV8501',
  plan: '',
  apply: '--yes --adopt --all-steps --overwrite-edits --wait 1',
  status: '',
  backup: '',
  run: 'restart-masters',
  restore: 'snapshot.db --foreign',
  destroy: '--confirm prod --without-backup',
  diff: '',
  accept: '',
  verify: '',
  kubeconfig: '--force',
  graph: '',
  'audit check': 'cdk8s.yaml',
  'audit explain': 'cdk8s.yaml --verb get --url /',
  butane: 'cdk8s.yaml',
  'ignition validate': 'cdk8s.yaml',
  'ignition merge': 'cdk8s.yaml cdk8s.yaml',
  'secrets init': '../../secrets/ours',
  'secrets check': '../../secrets/ours',
  completion: 'bash',
  help: '',
};

/** Every pair gets these. A short run divides the other commands among the pairs. */
const CHANGING: readonly CommandName[] = ['apply', 'backup', 'destroy', 'kubeconfig', 'restore', 'run'];

const random = randomNumbers();
const isHeads = (): boolean => random(2) === 0;

function shuffle<T>(list: readonly T[]): readonly T[] {
  const rest = [...list];
  return list.flatMap(() => rest.splice(random(rest.length), 1));
}

const PAIRS = Array.from({ length: CONFLICTS.length * (AT_LENGTH ? 2 : 1) }, (_, index) => {
  const given = CONFLICTS[index % CONFLICTS.length]!;
  const names = ALL.map(([name]) => name).filter(
    (name, i) => AT_LENGTH || CHANGING.includes(name) || i % CONFLICTS.length === index,
  );
  return {
    shared: SHARED.filter((one) => given[one] ?? isHeads()),
    hasIdentities: isHeads(),
    hasBegunRunbook: given.hasBegunRunbook ?? isHeads(),
    // Nothing is left to do after `destroy`.
    commands: [...shuffle(names.filter((name) => name !== 'destroy')), 'destroy' as const],
    mishap: isHeads() ? ('no secrets' as const) : ('a broken program' as const),
  };
});

jest.setTimeout(1_200_000);

describeConformance(`a command for one of two neighbors (seed ${SEED})`, { linux: true, root: true }, () => {
  const world = freshFolder();

  function createSites(shared: readonly Shared[], isOnLibvirt: boolean): readonly [ours: Site, theirs: Site] {
    // Only several masters can be replaced, and one hypervisor can have only one.
    const masters = shared.includes('lock') && !isOnLibvirt ? 3 : 1;
    const site = (team: string, name: string, number: number): Site => {
      const folder = (what: Shared): string => (shared.includes(what) ? 'ours' : team);
      const folders = { project: folder('output'), home: folder('home'), secrets: folder('secrets') };
      const lock = `${shared.includes('output') ? team : 'kvorum'}.lock.json`;
      return new Site(world(), { name, number, masters, folders, lock, isOnLibvirt });
    };
    return [site('ours', 'prod', 1), site('theirs', shared.includes('name') ? 'prod' : 'prod-new', 2)];
  }

  /** Returns a function that reads the site's masters, and the other files that it has now. */
  function watch(site: Site, more: readonly string[]): () => object {
    const folders = [site.home, site.secrets, join(world(), 'server')];
    const files = [site.lock, ...more, ...folders.flatMap((at) => pathsBelow(at).map((path) => join(at, path)))];
    return () => ({
      masters: site.masters(),
      ...Object.fromEntries(files.map((file) => [file, existsSync(file) && readFileSync(file, 'utf8')])),
    });
  }

  it('is known for every entry of the command table', () => {
    expect(Object.keys(ARGUMENTS).sort()).toEqual(ALL.map(([name]) => name).sort());
  });

  it('works on the masters of the lock once the operator has typed an address, as when all are replaced', () => {
    const [ours, theirs] = createSites(['name', 'secrets', 'lock'], false);
    theirs.create(true);
    cpSync(theirs.lock, ours.lock);
    const before = theirs.masters();
    expect(ours.kvorum('apply --yes', '192.0.2.20').out).toMatch(
      /may belong to another project[^]*Type 192.0.2.20[^]*replace-master/,
    );
    expect(theirs.masters()).not.toEqual(before);
  });

  it('recognizes its own output without the secrets', () => {
    const [ours] = createSites([], false);
    ours.create(true);
    ours.synthesize();
    rmSync(ours.secrets, { recursive: true });
    expect(ours.kvorum('run')).toMatchObject({ code: 0, err: '' });
  });

  it("neither continues nor retires the other's unfinished apply", () => {
    const [ours, theirs] = createSites(['name', 'output'], false);
    for (const site of [ours, theirs]) site.create(true);
    const journal = join(theirs.output, 'apply.journal');
    write(journal, 'format 1\nowner ../../theirs.lock.json 192.0.2.20\ntodo hosts\n');
    expect(ours.kvorum('apply --yes').err).toContain('of another cluster, with the masters 192.0.2.20');
    const destroy = (site: Site) => [site.kvorum(`destroy ${ARGUMENTS.destroy}`).code, existsSync(journal)];
    expect(destroy(ours)).toEqual([0, true]);
    expect(destroy(theirs)).toEqual([0, false]);
  });

  it.each(PAIRS.map((pair) => [pair.shared.join(', '), pair] as const))(
    'leaves the other alone if they share: %s',
    (_, pair) => {
      const { shared, hasIdentities, hasBegunRunbook, commands, mishap } = pair;
      const shares = (...all: readonly Shared[]): boolean => all.every((one) => shared.includes(one));
      const [ours, theirs] = createSites(shared, shares('hypervisor'));
      theirs.create(hasIdentities);
      theirs.synthesize();
      expect(theirs.kvorum('kubeconfig --output kvorum.out')).toMatchObject({ code: 0 });
      const journal = join(theirs.output, 'runbooks/restart-masters.journal');
      if (hasBegunRunbook) write(journal, 'format 1\n2026-01-01T00:00:00Z begins restart-m0\n');
      const readTheirs = watch(theirs, hasBegunRunbook ? [journal] : []);
      const theirOutput = join(world(), 'their-output');
      cpSync(join(theirs.project, 'kvorum.out'), theirOutput, { recursive: true });

      // A hypervisor has one domain of each name, so ours is then only a program.
      if (!shares('name', 'hypervisor')) ours.create(hasIdentities);
      if (shares('lock')) cpSync(theirs.lock, ours.lock);
      ours.saveSnapshot('snapshot.db');

      const harmful: string[] = [];
      const effective = new Set<CommandName>();
      const attempt = (name: CommandName, condition = ''): void => {
        // They have synthesized last, or their output was copied with their lock.
        if (shares('output') || shares('lock')) {
          rmSync(join(ours.project, 'kvorum.out'), { recursive: true, force: true });
          cpSync(theirOutput, join(ours.project, 'kvorum.out'), { recursive: true });
        }
        const readOurs = (): object => [ours.masters(), pathsBelow(ours.home)];
        const before = [readOurs(), readTheirs()];
        const { code, err } = ours.kvorum(`${name} ${ARGUMENTS[name]}`.trim());
        if (code === 64) expect(err).toContain('several clusters');
        if (!isDeepStrictEqual(readOurs(), before[0])) effective.add(name);
        if (!isDeepStrictEqual(readTheirs(), before[1])) harmful.push(name + condition);
      };

      // Without its program, only a lock of our own shows that we mean another cluster.
      const hidden =
        mishap === 'no secrets' || shares('lock') || !existsSync(ours.lock)
          ? ours.secrets
          : join(ours.project, 'main.cjs');
      renameSync(hidden, `${hidden}.hidden`);
      attempt('run', ` without ${hidden}`);
      renameSync(`${hidden}.hidden`, hidden);
      for (const name of commands) attempt(name);

      expect(harmful).toEqual([]);
      if (pair === PAIRS[0]) expect([...effective].sort()).toEqual(CHANGING);
    },
  );
});

describeConformance('kvorum apply in a shared output folder', { judges: ['kubectl', 'sops'] }, () => {
  it('stops before its next step once another cluster is synthesized there', async () => {
    const toy = new ToyProject('/dev/null');
    try {
      toy.on('machines', 'sed s/192.0.2/198.51.100/ main.cjs > other.cjs && node other.cjs');
      toy.on('create', 'exit 1');
      const { err } = await toy.kvorum('apply --yes');
      expect([err, toy.ran()]).toEqual([
        expect.stringContaining('for the masters 198.51.100.1'),
        ['check', 'machines'],
      ]);
    } finally {
      toy.remove();
    }
  });
});
