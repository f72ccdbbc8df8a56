/** cdktn is the successor of cdktf. Users install it under either name, and get the same stacks. */
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { describeConformance, judge } from '../judges/shared';
import { Terraform, terraformNeeds } from '../judges/terraform';
import { checkout, run } from '../package/built';
import { EmptyRepo } from '../package/empty-repo';
import { textsBelow } from '../support/folders';
import { PUBLIC_KEY } from '../deckhouse/keys';

jest.setTimeout(240_000);

describeConformance('cdktn', { ...terraformNeeds, judges: [...terraformNeeds.judges, 'cdktn'] }, () => {
  describe.each(['cdktf', 'cdktn'])('installed as %s', compareWithCdktf);
});

function compareWithCdktf(installedAs: string): void {
  let repo: EmptyRepo;

  beforeAll(() => {
    repo = new EmptyRepo(['ignore', 'ipaddr.js']);
    for (const [name, as] of Object.entries({ cdktf: installedAs, constructs: 'constructs', cdk8s: 'cdk8s' })) {
      symlinkSync(join(judge('cdktn'), 'node_modules', name), join(repo.folder, 'node_modules', as));
    }
    const command = join(checkout, 'build/cli/main.js');
    const { status, stderr } = run(process.execPath, [command, 'secrets', 'init', '.kvorum/prod'], repo.folder);
    expect([status, status === 0 ? '' : stderr]).toEqual([0, '']);
  });

  afterAll(() => repo.remove());

  /** What an example writes, by path, with the packages that its folder can see. */
  function output(packages: string, example: string, name = 'cdktf'): Readonly<Record<string, string>> {
    const folder = join(packages, `run-${example}`);
    mkdirSync(folder, { recursive: true });
    const program = readFileSync(join(checkout, 'examples', example, 'main.ts'), 'utf8');
    writeFileSync(join(folder, 'main.ts'), program.replace("from 'cdktf'", `from '${name}'`));
    const typescript = join(checkout, 'scripts/run-typescript.cjs');
    const { status, stderr } = run(process.execPath, ['--require', typescript, 'main.ts'], folder, {
      HOME: repo.folder,
      SSH_PUBLIC_KEY: PUBLIC_KEY,
    });
    expect([status, status === 0 ? '' : stderr]).toEqual([0, '']);
    rmSync(join(folder, 'main.ts'));
    return textsBelow(folder);
  }

  it.each(['kubeadm-yandex', 'yandex-machines'])('writes the same as cdktf for %s', async (example) => {
    const usual = new EmptyRepo(['ignore', 'ipaddr.js', 'cdktf', 'constructs', 'cdk8s']);
    try {
      const theirs = output(usual.folder, example);
      const ours = output(repo.folder, example, installedAs);
      expect(Object.keys(ours)).toEqual(Object.keys(theirs));
      const stacks = Object.keys(ours).filter((path) => path.endsWith('cdk.tf.json'));
      expect(stacks.length).toBeGreaterThan(3);
      for (const [path, text] of Object.entries(ours)) {
        if (path.endsWith('.json')) expect(meaningOf(text)).toEqual(meaningOf(theirs[path]!));
        else expect(text).toBe(theirs[path]);
      }
      const terraform = new Terraform();
      try {
        for (const path of stacks) {
          const stack = join(repo.folder, `run-${example}`, path, '..');
          await terraform.init(stack, { backend: false });
          expect(await terraform.validate(stack)).toEqual([]);
        }
      } finally {
        terraform.stop();
      }
    } finally {
      usual.remove();
    }
  });
}

const HASH = /^[0-9a-f]{64}$/;

/**
 * What a file says, without the version of the program that wrote it, and without lists that are empty. The hashes of such files are in
 * the record of what was written.
 */
function meaningOf(text: string): unknown {
  return JSON.parse(text, (name, value: unknown) => {
    const isHash = typeof value === 'string' && HASH.test(value);
    return name === 'version' || isHash || (Array.isArray(value) && value.length === 0) ? undefined : value;
  });
}
