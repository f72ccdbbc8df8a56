import { cpSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { load } from 'js-yaml';

import { describeConformance, judge } from '../../judges/shared';
import type { Outcome } from '../../package/built';
import { checkout, run } from '../../package/built';
import { EmptyRepo } from '../../package/empty-repo';

// The workflows of `kvorum init`, with the packed package and the real cdk8s. Only the downloads are links.

describeConformance('the workflows of a new project', { judges: ['cdk8s', 'actionlint', 'shellcheck'] }, () => {
  let repo: EmptyRepo;
  const at = (...path: readonly string[]): string => join(repo.folder, 'project', ...path);
  const read = (path: string): string => readFileSync(at(path), 'utf8');
  const sh = (line: string): Outcome =>
    run('bash', ['-e', '-c', line], at(), {
      PATH: `${join(repo.folder, 'commands')}:${process.env.PATH}`,
      GITHUB_STEP_SUMMARY: join(repo.folder, 'summary'),
    });

  beforeAll(() => {
    repo = new EmptyRepo([
      'cdk8s',
      'constructs',
      'ignore',
      'ipaddr.js',
      '@peculiar',
      'typescript',
      '@types/jest',
      '@types/node',
      'undici-types',
    ]);
    repo.recordOrigin();
    const kvorum = join(repo.folder, 'node_modules/kvorum/build/cli/main.js');
    expect(repo.node(kvorum, 'init', 'project', '--yes', '--distribution', 'kubeadm')).toMatchObject({ status: 0 });
    symlinkSync('../node_modules', at('node_modules'));
    const version = run(judge('cdk8s'), ['--no-check-upgrade', '--version'], at()).stdout.trim();
    // test/package/init-command.test.ts checks the types of this program.
    const npx = `#!/bin/sh
case "$*" in
  '--no tsc') exec node "${repo.folder}/node_modules/typescript/bin/tsc" --noCheck ;;
  '--no kvorum '*) shift 2; exec node "${kvorum}" "$@" ;;
  '--yes cdk8s-cli@${version} '*) shift 2; exec "${judge('cdk8s')}" "$@" ;;
  *) echo "unexpected: npx $*" >&2; exit 1 ;;
esac
`;
    mkdirSync(join(repo.folder, 'commands'));
    writeFileSync(join(repo.folder, 'commands/npm'), '#!/bin/sh\n', { mode: 0o755 });
    writeFileSync(join(repo.folder, 'commands/npx'), npx, { mode: 0o755 });
  });
  afterAll(() => repo.remove());

  it('pass actionlint', () => {
    const files = ['synth', 'accept'].map((name) => `.github/workflows/${name}.yml`);
    expect(run(judge('actionlint'), ['-shellcheck', judge('shellcheck'), ...files], at())).toMatchObject({
      status: 0,
      stdout: '',
    });
  });

  it('show what changes on the hosts and in the cluster, without secrets, also against a released main.ts', () => {
    const released = join(checkout, 'test/released/cb17a8a/programs/init/kubeadm-libvirt/main.ts');
    expect(sh('mkdir .base; cp -r *.ts *.json *.yaml .base; ln -s ../node_modules .base')).toMatchObject({ status: 0 });
    cpSync(released, at('.base/main.ts'));
    // That program's own option keeps working.
    const adopt =
      'cd .base; npx --no tsc; node main.js --preview; npx --no kvorum accept --adopt --output preview/kvorum.out';
    expect(sh(`${adopt}; rm -r preview; cp kvorum.lock.json ..`)).toMatchObject({ status: 0 });
    writeFileSync(
      at('cluster.ts'),
      read('cluster.ts').replace('new Kubeadm({', "$& kubelet: { providerID: 'changed-id' },"),
    );

    const { jobs } = load(read('.github/workflows/synth.yml')) as { jobs: { synth: { steps: { run?: string }[] } } };
    for (const line of jobs.synth.steps.flatMap((step) => step.run ?? []))
      expect([line, sh(line)]).toEqual([line, expect.objectContaining({ status: 0 })]);
    expect(read('output.diff')).toMatch(/^\+.*changed-id/m);
    expect(read('output.diff')).toContain('master-2');
    expect(read('output.diff')).not.toMatch(/runbooks|PRIVATE KEY|new file mode/);
    expect(read('plan.md')).toMatch(/^## This change\n[^]*machine master-0/);
    expect(read('../summary')).toContain(read('plan.md'));
    expect(['secrets', 'kvorum.out'].filter((folder) => existsSync(at(folder)))).toEqual([]);
  });
});
