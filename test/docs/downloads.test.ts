/** docs/contributing/downloads.md has exactly the downloads that the library, `init` and the examples choose. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';
import { DeckhouseRelease } from 'kvorum/deckhouse';

import { intermediateEtcd } from '../../lib/etcd/of-kubernetes';
import { KUBERNETES } from '../../lib/kubeadm/facts/kubernetes-facts';
import { containerdDownloads, toolDownloads } from '../../lib/kubeadm/props/runtime/runtime-downloads';
import { MachineOs } from '../../lib/machine/config/machine-os';
import type { Choices } from '../../lib/tools/scaffold/choices';
import { CHOICES, NEW_PROGRAM } from '../../lib/tools/scaffold/choices';
import { clusterProgram } from '../../lib/tools/scaffold/cluster-programs';
import { runtimeVersions } from '../../lib/tools/scaffold/runtime-versions';
import { PROVIDER_SOURCE } from '../../lib/yandex/bindings/resource';
import { evaluate } from '../support/evaluate';

interface Row {
  readonly name: string;
  readonly addresses: readonly string[];
  readonly source: string;
}

const ROOT = join(__dirname, '../..');
const rows = jest.requireActual<{ readRows: () => readonly Row[] }>('../../scripts/downloads.cjs').readRows();
const listed = rows.flatMap(({ addresses }) => addresses);

const HOST = String.raw`(?:[a-z\d-]+\.)+(?:com|org|net|io|ru|dev|sh|cloud)`;
const URL_OR_IMAGE = new RegExp(
  String.raw`https?://${HOST}(?![\w.-])[\w./+-]*(?<!\.)|(?<![\w./-])${HOST}/[\w./-]+:v?\d[\w.-]*(?<!\.)`,
  'g',
);
/** Placeholders, links for readers, names of formats, APIs, and the probes of images. */
const NO_DOWNLOAD =
  /\bexample\.(com|org)\b|\/(docs\.docker\.com|kubernetes\.io|coreos\.github\.io|www\.w3\.org|storage\.yandexcloud\.net)\b|\/v2\/.*\/manifests\//;

const findAddresses = (text: string): readonly string[] =>
  (text.match(URL_OR_IMAGE) ?? []).filter((address) => !NO_DOWNLOAD.test(address));

function programOfInit(os: Choices['os'], infrastructure: Choices['infrastructure']): string {
  const release = NEW_PROGRAM.kubeadm;
  const usual = { name: 'a', cluster: 'prod', distribution: 'kubeadm', masters: 3, ci: 'none', esm: false } as const;
  return clusterProgram({ ...usual, release, os, infrastructure });
}

function outputOf(program: string): readonly string[] {
  const app = ClusterApp.forTesting();
  evaluate<{ cluster: (app: ClusterApp) => unknown }>(program).cluster(app);
  return app.render().map(({ text }) => text);
}

function findInInit(): readonly string[] {
  const onLibvirt = CHOICES.os.map((os) => programOfInit(os, 'libvirt'));
  const inCloud = (['debian', 'ubuntu'] as const).map((os) => programOfInit(os, 'yandex'));
  const withDefaultRuntime = programOfInit('debian', 'hosts').replace(/^( +)runtime: [^]*?^\1\}\),$/m, '');
  const text = [...onLibvirt, ...inCloud, ...[...onLibvirt, withDefaultRuntime].flatMap(outputOf)].join('\n');
  const names = [...text.matchAll(/^packages=\((.*)\)$|imageFamily: '(.*)'/gm)].flatMap(([, packages, family]) =>
    (packages ?? family!).split(' '),
  );
  // The installer derives these addresses when it runs.
  const checksums = [...text.matchAll(/^ +put_download .* '?(https:[^\s']+)'? published\b/gm)].map(
    ([, url]) => `${url}.sha256`,
  );
  return [...findAddresses(text), ...names, ...checksums];
}

/** The defaults for a release that the user has chosen. */
function findInOtherReleases(): readonly string[] {
  const releases = Object.keys(KUBERNETES).map((minor) => `1.${minor}.0`);
  const downloads = releases.map(runtimeVersions).flatMap(({ containerd, runc, cniPlugins }) => {
    const options = {
      containerd: { version: containerd },
      runc: { version: runc },
      cniPlugins: { version: cniPlugins },
    };
    return [...containerdDownloads(options), ...toolDownloads(options, MachineOs.debian({ release: '13' }))];
  });
  const etcd = releases.slice(1).flatMap((release, i) => intermediateEtcd(releases[i]!, release) ?? []);
  return [
    ...downloads.flatMap(({ url, checksum }) => [url, checksum]),
    ...etcd.map((version) => `registry.k8s.io/etcd:${version}-0`),
    ...DeckhouseRelease.all().map(({ patchVersion }) => `registry.deckhouse.io/deckhouse/ce/install:v${patchVersion}`),
  ];
}

/** Literal addresses outside comments and messages. A URL may be only the start of the one that is downloaded. */
function findInSource(): readonly string[] {
  const list = (folder: string, recursive = false) =>
    readdirSync(join(ROOT, folder), { recursive, encoding: 'utf8' }).map((name) => join(folder, name));
  const examples = list('examples').flatMap((folder) => (folder.includes('.') ? [] : list(folder)));
  const sources = [...list('lib', true), ...examples].filter((path) => /\.(ts|sh)$/.test(path));
  return sources.flatMap((path) => {
    const code = readFileSync(join(ROOT, path), 'utf8').replace(/^\s*(\/?\*|\/\/|#).*|for example .*/gm, '');
    const shortImages = [...code.matchAll(/^ +image: (\w+:\d+)$/gm)].map(([, image]) => `docker.io/library/${image}`);
    return [...findAddresses(code), ...shortImages];
  });
}

const provider = `https://registry.terraform.io/v1/providers/${PROVIDER_SOURCE}/versions`;
const used = [...findInInit(), ...findInOtherReleases(), provider];
const literals = findInSource();

it('every default has a row', () => {
  const isListed = (start: string) => listed.some((address) => `${address}/`.startsWith(start.replace(/\/?$/, '/')));
  const missing = [...used.filter((one) => !listed.includes(one)), ...literals.filter((one) => !isListed(one))];
  expect([...new Set(missing)]).toEqual([]);
});

it('every listed address is a default, and is listed once', () => {
  expect(listed.filter((address) => !used.includes(address) && !literals.includes(address))).toEqual([]);
  expect(listed).toEqual([...new Set(listed)]);
});

it('every row links its source, or says that it has none', () => {
  expect(rows.filter(({ source }) => !/\]\(https:|\*\*No source/.test(source)).map(({ name }) => name)).toEqual([]);
});
