/** Each row of docs/contributing/stored-data.md has a sample of each of its formats, and a test that opens them. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { CHECKOUT } from './samples';

interface Row {
  /** Words that only this row has in its first column. */
  readonly data: string;
  /** Patterns of paths in the repository. Each must match a file. */
  readonly samples: readonly string[];
  readonly test: string;
}

/** A sample of each release that has first written one of its formats. */
const stored = (sample: string, ...releases: readonly string[]): readonly string[] =>
  releases.map((release) => `test/released/${release}/stored/${sample}`);

const PROJECT = 'test/stored/project.test.ts';
const SCRIPTS = 'test/stored/scripts.test.ts';
const STATE = 'var/lib/kvorum';

const ROWS: readonly Row[] = [
  {
    data: '`kvorum.lock.json`',
    samples: ['5fb34d4', '03fc6b7', '4366695', 'dbe1de8', 'cb17a8a'].map(
      (release) => `test/released/${release}/locks/own/*/app-1.lock.json`,
    ),
    test: 'test/package/released-locks.test.ts',
  },
  { data: '`plan.json`', samples: stored('output/prod/plan.json', '5fb34d4', 'cb17a8a'), test: PROJECT },
  {
    data: '`.written.json`',
    samples: [...stored('output/.written.json', '1cc8e5d'), ...stored('killed-synth/journal.json', '5fb34d4')],
    test: PROJECT,
  },
  { data: '`report.json`', samples: stored('report.json', '1cc8e5d'), test: PROJECT },
  { data: 'sops', samples: stored('sops/*.sops.k8s.yaml', '03fc6b7'), test: PROJECT },
  {
    data: 'runbook journals',
    samples: [
      ...['runbook.journal', 'home/.kvorum/addresses/prod', 'home/.kvorum/backups/prod/*/etcd.db'].flatMap((path) =>
        stored(`runbook/${path}`, '5fb34d4', '03fc6b7'),
      ),
      ...stored(`runbook/disks/*/${STATE}/format`, '03fc6b7'),
    ],
    test: SCRIPTS,
  },
  { data: 'what was delivered', samples: stored(`recorded-host/${STATE}/delivered/list`, '4366695'), test: SCRIPTS },
  {
    data: '`unfinished-settings`',
    samples: [
      ...['unfinished-settings/added', 'ca-delivery', 'issued-apiserver.crt'].flatMap((name) =>
        stored(`marked-host/${STATE}/${name}`, 'cb17a8a'),
      ),
      ...stored(`host/${STATE}/system-parameters`, 'cb17a8a'),
    ],
    test: SCRIPTS,
  },
  { data: '`apply.journal`', samples: stored('apply.journal', '4366695', 'cb17a8a'), test: PROJECT },
  {
    data: 'kvorum-applied',
    samples: ['kvorum-applied.json', 'apply.creation'].flatMap((name) => stored(name, 'dbe1de8', 'cb17a8a')),
    test: PROJECT,
  },
  {
    data: "dhctl's state",
    samples: stored('dhctl/home/.kvorum/dhctl/*/cache/*/uuid', '4366695', 'dbe1de8', 'cb17a8a'),
    test: SCRIPTS,
  },
  { data: '`~/.kvorum/owners`', samples: stored('home/.kvorum/owners/*', 'dbe1de8'), test: PROJECT },
  {
    data: '`runbooks/identity.txt`',
    samples: [
      ...stored('output/prod/runbooks/identity.txt', 'dbe1de8', 'cb17a8a'),
      ...stored('begun/runbooks/*.owner', 'cb17a8a'),
    ],
    test: PROJECT,
  },
  {
    data: '`machines.txt`',
    samples: ['machines.txt', 'routes.cache'].flatMap((name) => stored(`cloud/${name}`, 'cb17a8a')),
    test: SCRIPTS,
  },
  { data: 'libvirt', samples: stored('libvirt/*/*.xml', '03fc6b7', 'cb17a8a'), test: SCRIPTS },
  {
    data: '`file-origins`',
    samples: [
      ...stored(`host/${STATE}/installed-files`, '4366695'),
      ...['users/admin', 'file-origins'].flatMap((name) => stored(`host/${STATE}/${name}`, 'dbe1de8', 'cb17a8a')),
    ],
    test: SCRIPTS,
  },
  { data: '`accounts`', samples: stored(`host/${STATE}/accounts/admin`, 'cb17a8a'), test: SCRIPTS },
  {
    data: '`manifest.json`',
    samples: stored('backups/*/manifest.json', '1cc8e5d', '03fc6b7', 'cb17a8a'),
    test: SCRIPTS,
  },
  {
    data: 'off-cluster copies',
    samples: ['rclone', 'restic'].flatMap((tool) => stored(`copies/${tool}.txt`, '1cc8e5d', 'dbe1de8', 'cb17a8a')),
    test: SCRIPTS,
  },
  { data: '`kvorum secrets init`', samples: stored('secrets/pki/ca.crt', '5fb34d4'), test: PROJECT },
  {
    data: 'Terraform state',
    samples: ['dbe1de8', 'cb17a8a'].map((release) => `test/released/${release}/addresses.json`),
    test: 'test/package/released-programs.test.ts',
  },
];

const page = readFileSync(join(CHECKOUT, 'docs/contributing/stored-data.md'), 'utf8');
const documented = [...page.matchAll(/^\| (.+?) \|/gm)].map(([, data]) => data!).slice(1);

it.each(documented)('%s has samples and a test', (data) => {
  const rows = ROWS.filter((row) => data.includes(row.data));
  expect(rows).toHaveLength(1);
  const { samples, test } = rows[0]!;
  expect(samples).not.toEqual([]);
  expect([...samples, test].filter((pattern) => globSync(pattern, { cwd: CHECKOUT }).length === 0)).toEqual([]);
});

it('lists no row that the page lacks', () => {
  expect(ROWS.filter((row) => documented.filter((data) => data.includes(row.data)).length !== 1)).toEqual([]);
});
