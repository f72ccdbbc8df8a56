/** A repair that status.sh has advised ends by repeating that check. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import type { ClusterShape } from 'kvorum/operations';
import { runbooksOf } from 'kvorum/operations';

import { renderRunScript } from '../../../../lib/runbooks/scheduled-backup/scripts';
import type { Outcome } from '../../../judges/run';
import { pathsBelow } from '../../../support/folders';
import { scriptsOf, SHAPES } from '../../every-plan';
import { HOST_BLOCK } from '../../host-blocks';
import { deckhouseShape, kubeadmShape } from '../../shapes';
import { onlySteps } from '../only-steps';
import { findUnverifiedRepairs, NO_REPAIRS } from './advised-repairs';
import { StatusHosts } from './status-hosts';

describe('the law that every advised runbook has --fixes', () => {
  const LIBRARY = join(__dirname, '../../../../lib');
  const lines = pathsBelow(LIBRARY)
    .filter((path) => /runbooks\/.*status.*\.sh$/.test(path))
    .flatMap((path) => readFileSync(join(LIBRARY, path), 'utf8').split('\n'))
    .filter((line) => !/^ *#/.test(line));

  test('only the scripts that repair nothing, and a run that is resumed, are advised without it', () => {
    const names = lines.flatMap((line) => line.match(/(?<=\bplain_runbook )[^ );]+/g) ?? []);
    expect(names.toSorted()).toEqual(['"$@"', '"$name"', ...NO_REPAIRS]);
  });

  test('no advice spells out the command of a runbook without it', () => {
    const spelled = lines.filter((line) => /\.\/(?!status\.sh)[a-z-]+\.sh|kvorum run /.test(line));
    expect(spelled.filter((line) => !line.includes('$FIXES_TAG'))).toEqual([]);
  });

  test.each(Object.entries(SHAPES))('%s: each runbook takes the option, and ends with the check', (_, shape) => {
    const runbooks = [...scriptsOf(shape), renderRunScript('prod', [], [])].filter(
      (text) => !text.includes('--verify)'),
    );
    expect(runbooks.length).toBeGreaterThan(3);
    expect(runbooks.filter((text) => !/ fixes=\$2 [^]*^verify_repair(?: |$)/m.test(text))).toHaveLength(0);
  });

  test.each(Object.entries(SHAPES))(
    '%s: no runbook succeeds early, except for --help, --until and --check',
    (_, shape) => {
      const runbooks = scriptsOf(shape).filter((text) => !text.includes('--verify)'));
      const exits = runbooks.flatMap((text) => text.replace(HOST_BLOCK, '').match(/^.*\n.*\bexit 0\b.*/gm) ?? []);
      expect(exits.filter((lines) => !/sed -n '2,|at the requested step|"\$mode" = check/.test(lines))).toEqual([]);
    },
  );

  test('advice without the option is noticed', () => {
    const advice = ['./repair-host.sh --node a', 'npx kvorum run --cluster b free-space'];
    expect(findUnverifiedRepairs(advice.join('. Or: '))).toHaveLength(2);
    expect(findUnverifiedRepairs(advice.map((command) => `${command} --fixes x@a`).join('. Or: '))).toEqual([]);
  });
});

describe('on hosts', () => {
  const AT = '10.0.0.1';
  const BRIDGE = 'bridge-address-stale@master-1';
  let world: StatusHosts;
  afterEach(() => world.end());

  /** A round of checks takes seconds, so the fake clock leaves time for three. */
  function create(shape: ClusterShape): void {
    world = new StatusHosts(shape);
    world.statusScript = world.statusScript.replace('at_least 180', 'at_least 15');
    world.keep('status.sh', world.statusScript);
  }

  /** Runs the first advised runbook as it is written, with a command in place of its steps. */
  async function followAdvice(shape: ClusterShape, steps: string, env = {}): Promise<Outcome> {
    const [, name, options = ''] = /\.\/([a-z-]+)\.sh (.*?--fixes \S*\w)/.exec((await world.look()).stdout)!;
    const script = runbooksOf(shape)
      .find((file) => file.name === `${name}.sh`)!
      .text();
    const replaced = onlySteps(script, /^$/).replace(/^all_steps\(\) \{$/m, `$&\n${steps}`);
    return world.run(replaced, options.split(' '), undefined, env);
  }
  const verify = (finding: string): Promise<Outcome> => world.look(['--verify', finding]);

  describe.each([
    ['kubeadm', kubeadmShape(1)],
    ['Deckhouse', deckhouseShape(1)],
  ])('%s', (_, shape) => {
    beforeEach(() => {
      create(shape);
      world.answer(AT, 'size 1900 2048');
    });

    test('a repair succeeds if the finding is gone', async () => {
      const outcome = await followAdvice(shape, `rm "$LAB/disks/${AT}/more-answers"`);
      expect(outcome).toMatchObject({
        code: 0,
        stdout: expect.stringContaining('no longer finds etcd-quota-low@master-1\n'),
      });
    });

    test('it fails if the finding stays, although all its steps have passed', async () => {
      const { code, stdout, stderr } = await followAdvice(shape, ':', { KVORUM_RUN: 'npx kvorum run' });
      expect([code, stderr]).toEqual([4, 'The repair has not helped: status still finds etcd-quota-low@master-1.\n']);
      expect(stdout).toMatch(/\n! master-1: etcd uses 1900 MB .*npx kvorum run free-space --fixes \S+\n$/);
      // The run has nothing left to resume.
      expect(world.find('runbook.journal')).toMatch(/END \w+\n$/);
    });
  });

  test('a runbook that sees nothing to do checks the finding, too', async () => {
    const shape = kubeadmShape(3);
    create(shape);
    world.answer(AT, 'stale-bridge 10.9.0.1/24');
    const script = runbooksOf(shape)
      .find(({ name }) => name === 'replace-master.sh')!
      .text();
    expect(await world.run(script, ['--dead', 'master-1', '--fixes', BRIDGE])).toMatchObject({
      code: 4,
      stdout: expect.stringContaining('nothing to replace'),
    });
  });

  test('a finding may take a while to clear', async () => {
    create(kubeadmShape(1));
    world.answer(AT, 'stale-bridge 10.9.0.1/24');
    world.statusScript = world.statusScript.replace('sleep "$pause"', `rm "$LAB/disks/${AT}/more-answers"`);
    expect(await verify(BRIDGE)).toMatchObject({ code: 0, stdout: expect.stringMatching(/waiting: .*\nok /) });
  });

  test.each<readonly [string, () => void]>([
    ['its host does not answer', () => world.power(AT, false)],
    ['its node is not Ready', () => world.showNodes([{ name: 'master-1', ready: 'False' }])],
    ['the objects cannot be listed', () => world.keep('fails-objects', 'EOF\n')],
    [
      'a component is still starting',
      () => world.answer(AT, 'stopped-kube-scheduler yes', 'starting-kube-scheduler 5'),
    ],
  ])('it is not repaired if %s', async (_, change) => {
    create(kubeadmShape(1));
    change();
    expect(await verify(BRIDGE)).toMatchObject({ code: 5, stderr: expect.stringContaining('is not confirmed') });
  });

  test('another problem does not hide it', async () => {
    create(kubeadmShape(1));
    world.answer(AT, 'pod-dns fails', 'stale-bridge 10.9.0.1/24');
    expect((await world.look()).stdout).not.toContain('its Pods cannot');
    expect(await verify('dns-unreachable-from-pods@master-1')).toMatchObject({ code: 4 });
  });

  test('other hosts, and other findings of its host, do not count', async () => {
    create(kubeadmShape(3));
    world.answer(AT, 'low-space 900 /var/lib/');
    world.answer('10.0.0.2', 'stale-bridge 10.9.0.1/24');
    world.power('10.0.0.3', false);
    expect(await verify(BRIDGE)).toMatchObject({ code: 0 });
    // Only its message names the host of this finding.
    expect((await world.look()).stdout).toContain('--dead master-3 --fixes master-unreachable@master-3');
  });

  test('a finding is told from its siblings by its subject', async () => {
    create(kubeadmShape(1));
    world.answer(AT, 'differs changed /etc/token2', String.raw`differs missing /etc/a\ b`);
    expect(JSON.parse((await world.look(['--json'])).stdout).findings).toMatchObject([
      { subject: '/etc/a b', repair: { action: './repair-host.sh --node master-1 --fixes file-missing@master-1' } },
      {
        subject: '/etc/token2',
        repair: { action: expect.stringMatching(/--fixes file-changed@master-1:\/etc\/token2$/) },
      },
    ]);
    expect(await verify('file-changed@master-1:/etc/token')).toMatchObject({ code: 0 });
    expect(await verify('file-changed@master-1:/etc/token2')).toMatchObject({ code: 4 });
  });

  test('hosts that one command repairs are named in it', async () => {
    create(kubeadmShape(3));
    for (const address of world.addresses.slice(1)) world.answer(address, 'days 9');
    const { stdout } = await world.look();
    expect(stdout.match(/renew-certificates.*/g)).toEqual([
      'renew-certificates.sh --fixes certificate-expiring@master-2,master-3',
    ]);
  });

  test.each(['bridge-adress-stale@master-1', 'bridge-address-stale@master-9', ''])(
    'the name %j does not pass',
    async (name) => {
      create(kubeadmShape(1));
      expect(await verify(name)).toMatchObject({
        code: 5,
        stderr: expect.stringContaining('is not the name of a finding'),
      });
    },
  );
});
