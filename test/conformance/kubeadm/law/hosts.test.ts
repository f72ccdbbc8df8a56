/** The real apply.sh delivers each change of the table to mock hosts, and reverts it. They must end like hosts that were created so. */
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';

import { JOIN_FILES, JOIN_UNITS } from '../../../../lib/kubeadm/facts/paths';
import { TIME_SERVICE } from '../../../../lib/machine/installer/restarts';
import { must } from '../../../judges/run';
import { describeConformance, skipWithout } from '../../../judges/shared';
import type { Change, Outcome } from '../../../kubeadm/law/changes';
import { CHANGES } from '../../../kubeadm/law/changes';
import { useProject } from '../../../kubeadm/law/project';
import type { Output } from '../../../kubeadm/law/project';
import { textsBelow } from '../../../support/folders';
import { sampleOf } from '../../../support/seed';

skipWithout({ linux: true, root: true });

const HOSTS = ['master-0', 'worker-0'];
const QUADLET = /^\/etc\/containers\/systemd\/(\w+)\.container$/;

/** Who must read a changed file again. A file that is not listed fails the test. */
const READERS: readonly (readonly [path: RegExp, ...readers: string[]])[] = [
  [/^\/etc\/systemd\/system\/(?:kvorum|load)-images\.service/],
  [/^\/etc\/systemd\/system\/([^/]+?)(?:\.d\/.*)?$/, '$1'],
  [/^\/etc\/(?:kvorum\/)?(containerd|haproxy|keepalived|kvorum-interfaces)\/.*/, '$1.service'],
  [/^\/(?:etc\/kvorum\/(?:patches\/|kubelet-flags$)|var\/lib\/kubelet\/).*/, 'kubelet.service'],
  [/^\/usr\/local\/share\/ca-certificates\/.*/, 'update-ca-certificates', 'containerd.service'],
  [/^\/etc\/systemd\/timesyncd\.conf.*/, 'systemd-timesyncd.service'],
  [QUADLET, '$1.service'],
  [/^\/etc\/hostname$/, 'hostname'],
  // Their effects are compared instead.
  [/^\/etc\/(?:sysctl\.d|modules-load\.d|kvorum\/installer)\//],
  // Only the host update reads it, to correct the flags for the kubelet's next start.
  [/^\/etc\/kvorum\/kubelet-labels$/],
  // These are read at each use.
  [/^\/(?:etc\/(?:hosts$|profile\.d\/|sudoers\.d\/|apt\/|containers\/systemd\/users\/|site\/)|opt\/site\/|home\/)/],
];

/** Records and logs, and the files of accounts, which have their own entries. */
const NOT_COMPARED =
  /^\/(?:var\/(?:lib\/kvorum|log)\/|var\/lib\/[\w-]+\.done$|etc\/(?:passwd|group|g?shadow|sub[ug]id|\.pwd\.lock)-?$)/;
const isReadByJoin = (name: string) => [...JOIN_FILES, ...JOIN_UNITS].some((entry) => name.includes(entry));

interface Host {
  readonly state: Readonly<Record<string, string>>;
  readonly restarted: readonly string[];
}

function parseHost(text: string): Host {
  const values: Record<string, string[]> = {};
  for (const [, name, value] of text.matchAll(/^(.*)\t(.*)$/gm)) (values[name] ??= []).push(value);
  const { restarted = [], 'unknown command': unknown, ...rest } = values;
  expect(unknown).toBeUndefined();
  const compared = Object.entries(rest).filter(([name]) => !NOT_COMPARED.test(name) && !isReadByJoin(name));
  return { restarted, state: Object.fromEntries(compared.map(([name, lines]) => [name, lines.join(' ')])) };
}

/** Creates hosts from the first output, and applies the others. */
async function deliver(...outputs: readonly Output[]) {
  const cwd = mkdtempSync(join(process.cwd(), 'hosts-'));
  const namespaces = ['--net', '--mount', '--uts', '--pid', '--fork', '--kill-child', '--mount-proc'];
  await must(
    'unshare',
    [...namespaces, 'bash', join(__dirname, 'mock-hosts.sh'), ...outputs.map(({ folder }) => folder)],
    { cwd },
  );
  const files = textsBelow(cwd);
  return outputs.map((_, step) => ({
    failure: files[`${step}.failure`],
    hosts: HOSTS.map((host) => parseHost(files[`${step}.${host}`])),
  }));
}

const differences = ({ state: one }: Host, { state: other }: Host) =>
  Object.keys({ ...one, ...other }).filter((name) => one[name] !== other[name]);

function readersOf(path: string): readonly string[] {
  const [pattern, ...readers] = READERS.find(([one]) => one.test(path)) ?? [/^/, 'the unknown reader of '];
  return readers.map((reader) => path.replace(pattern, reader));
}

/** What is wrong with a host that was changed, compared with one that was created with the same program. */
function findProblems(before: Host, changed: Host, created: Host): readonly string[] {
  const keepsRunning = (reader: string) =>
    !/^[\w-]+\.\w+$/.test(reader) || [before, changed].every(({ state }) => `running ${reader}` in state);
  const readers = differences(before, changed)
    .filter((name) => name.startsWith('/'))
    .flatMap(readersOf);
  const services = changed.restarted.filter((name) => name.endsWith('.service') && keepsRunning(name));
  const quadlets = Object.keys(changed.state).flatMap((name) => QUADLET.exec(name)?.[1] ?? []);
  return [
    ...quadlets.filter((name) => !(`running ${name}.service` in changed.state)).map((name) => `${name} does not run`),
    ...differences(changed, created).map((name) => `${name}: ${changed.state[name]}, not ${created.state[name]}`),
    ...readers
      .filter((name) => keepsRunning(name) && !changed.restarted.includes(name))
      .map((name) => `${name} was not restarted`),
    ...services.filter((name) => !readers.includes(name)).map((name) => `${name} was restarted without a reason`),
  ];
}

function announcedRestarts(rows: Output['rows'], host: string): readonly string[] {
  const note = rows.find(({ target }) => target.name === `machine/${host}`)?.note ?? '';
  return [...note.matchAll(/\brestarts ([^;]+)/g)].flatMap(([, names]) => names.split(', ')).sort();
}

function seenRestarts({ restarted }: Host): readonly string[] {
  const names = restarted.flatMap((unit) => /^(.+)\.service$/.exec(unit)?.[1] ?? []);
  return [...new Set(names.map((name) => name.replace(/^(?:chrony|systemd-timesyncd)$/, TIME_SERVICE)))].sort();
}

describeConformance('changes on mock hosts', { judges: ['visudo'] }, () => {
  const synth = useProject();
  const withOutcome = (wanted: Outcome) =>
    CHANGES.filter(({ outcome, needsCluster }) => outcome === wanted && !needsCluster);
  const delivered = withOutcome('delivered');

  async function expectDelivery({ before, after, stays }: Change): Promise<void> {
    const [first, second] = [synth(before), synth(after)];
    const installers = ({ read }: Output) => HOSTS.map((host) => read(`hosts/${host}/install.sh`)).join('');
    const { rows } = synth(after, first);
    const deliveries = rows.map(({ delivery }) => delivery);
    if (installers(first) === installers(second)) return expect(deliveries).not.toContain('host update');

    const [[start, changed, reverted], [created]] = await Promise.all([deliver(first, second, first), deliver(second)]);
    expect([changed.failure, reverted.failure]).toEqual([undefined, undefined]);
    const problems = HOSTS.flatMap((name, i) => [
      ...findProblems(start.hosts[i], changed.hosts[i], created.hosts[i]).map((problem) => `${name}: ${problem}`),
      ...findProblems(changed.hosts[i], reverted.hosts[i], start.hosts[i]).map(
        (problem) => `${name}, reverted: ${problem}`,
      ),
    ]);
    expect(problems.filter((problem) => stays?.test(problem) !== true)).toEqual([]);
    const rowsOfRevert = synth(before, second).rows;
    expect(HOSTS.map((host) => [announcedRestarts(rows, host), announcedRestarts(rowsOfRevert, host)])).toEqual(
      HOSTS.map((_, i) => [seenRestarts(changed.hosts[i]), seenRestarts(reverted.hosts[i])]),
    );
    if (HOSTS.some((_, i) => differences(start.hosts[i], created.hosts[i]).length > 0))
      expect(deliveries).toContain('host update');
  }

  test.each(sampleOf(delivered, 12))('$title is delivered and reverted', expectDelivery);

  test.each(sampleOf(withOutcome('refused by hosts'), 6))('$title stops apply.sh', async ({ before, after }) => {
    const [start, changed] = await deliver(synth(before), synth(after));
    expect(changed.failure).toMatch(/would hide data|cannot change|already has the ID/);
    expect(HOSTS.flatMap((_, i) => differences(start.hosts[i], changed.hosts[i]))).toEqual([]);
  });
});
