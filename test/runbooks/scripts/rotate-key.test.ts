/** The steps that rotate the key for Secrets. A real cluster runs them in the deep tier. */
import { Operation } from 'kvorum/operations';
import type { Plan } from 'kvorum/operations';

import { toYaml } from '../../../lib/core/output/yaml';
import { planOf } from '../plan-of';
import { hosts, mastersAlone } from '../shapes';
import { StubHosts } from './stub-hosts';

let world: StubHosts;
beforeEach(() => void (world = new StubHosts(hosts(3))));
afterEach(() => world.end());

const program = (name: string, text: string): void => world.keep(`programs/${name}`, `#!/bin/bash\n${text}\n`, 0o755);

/** A script without the steps that all runbooks have. Nothing here takes time, so no step waits long. */
function scriptOf(plan: Plan): string {
  return plan
    .script()
    .replace(/^ *step (?=members|tools|backup|works|before)/gm, ': ')
    .replace(/^( *step \S+ \S+) \d+/gm, '$1 1');
}

describe('rotate-encryption-key', () => {
  const CONFIG = 'etc/kubernetes/encryption/config.yaml';
  const MANIFEST = 'etc/kubernetes/manifests/kube-apiserver.yaml';
  const [OLD, NEW] = [`+${'a'.repeat(42)}=`, `/${'b'.repeat(42)}=`];
  const config = (keys: Readonly<Record<string, string>>, resources = ['secrets']): string =>
    toYaml({
      resources: [
        {
          resources,
          providers: [{ secretbox: { keys: Object.entries(keys).map(([name, secret]) => ({ name, secret })) } }],
        },
      ],
    });
  const rotation = Operation.rotateEncryptionKey({ to: 2 });
  // The API server of a host is a copy of the file with which it was started.
  const script = scriptOf(planOf(rotation, mastersAlone(3))).replaceAll('/proc/$pid/root$config', '$DISK/running');
  const run = (...more: readonly string[]): ReturnType<StubHosts['run']> =>
    world.run(script, ['--key', world.path('key'), ...more]);
  const onAll = (what: string): readonly string[] => world.addresses.map((address) => `${address}: ${what}`);
  const kubectl = (patch: string): void =>
    world.override('kubectl', `'get secrets'*) echo shop db ;; patch*) cat > /dev/null; ${patch} ;;`);

  beforeEach(() => {
    for (const address of world.addresses) world.write(address, CONFIG, config({ key1: OLD }));
    world.keep('key', `${NEW}\r\n`);
    for (const address of world.addresses) world.write(address, MANIFEST);
    world.override('pgrep', `*'-f ^'*'kube-apiserver ') kubelet && [ ! -e "$DISK/exited" ] && echo none ;;`);
    // A kubelet that has already restarted the API server backs off, until it is restarted itself.
    world.override('systemctl', `'restart kubelet') rm -f "$DISK/back-off" ;;`);
    program(
      'kubelet',
      `if [ ! -e "$DISK/${MANIFEST}" ]; then touch "$DISK/exited"; exit; fi
      if [ ! -e "$DISK/exited" ] || [ -e "$DISK/back-off" ]; then exit 0; fi; mv "$DISK/exited" "$DISK/back-off"
      cp "$DISK/${CONFIG}" "$DISK/running"; echo "$ADDRESS:" $(grep -o 'key[12]' "$DISK/running") >> "$LAB/changes"`,
    );
    kubectl('echo "$ADDRESS: Secrets" >> "$LAB/changes"');
  });

  it('drops the old key only after every Secret is rewritten, and resumes where it stopped', async () => {
    kubectl('exit 1');
    expect((await run()).code).toBe(20);
    expect(world.changes).toEqual([...onAll('key1 key2'), ...onAll('key2 key1')]);
    expect(world.read('10.0.0.3', CONFIG)).toContain(`name: key1\n              secret: "${OLD}"`);
    kubectl('echo "$ADDRESS: Secrets" >> "$LAB/changes"');
    expect(await run()).toMatchObject({ code: 0, stderr: '' });
    expect(await run()).toMatchObject({ code: 0, stderr: '' });
    expect(world.changes.slice(6)).toEqual([...onAll('Secrets'), ...onAll('key2')]);
    expect(world.read('10.0.0.3', CONFIG)).toContain(`secret: "${NEW}"`);
  });

  it.each([
    ['has the keys key3', () => world.write('10.0.0.2', CONFIG, config({ key3: OLD }))],
    ['a different key2', () => world.write('10.0.0.2', CONFIG, config({ key1: OLD, key2: OLD }))],
    ['more than Secrets', () => world.write('10.0.0.2', CONFIG, config({ key1: OLD }, ['secrets', 'configmaps']))],
    ['does not hold 32 bytes', () => world.keep('key', '<secret:file:key>')],
  ])('does not begin: %s', async (reason, prepare) => {
    prepare();
    expect(await run()).toMatchObject({ code: 10, stderr: expect.stringContaining(reason) });
    expect(world.changes).toEqual([]);
  });
});
