import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ApiObject, Chart } from 'cdk8s';
import { loadAll } from 'js-yaml';
import type { SopsEncryptionProps } from 'kvorum';
import { ClusterApp, SecretValue, SopsEncryption } from 'kvorum';

import { ProcessWrites } from '../../lib/app/writer/process-writes';
import { edit } from '../cluster/changed-programs';
import { onHosts } from '../cluster/deployed-programs';
import { blocksOf } from '../docs/page';
import { ApiServer, apiServerJudges } from '../judges/kubernetes/apiserver';
import { describeConformance, judge, shared } from '../judges/shared';
import { codesOf } from '../support/errors';
import { entriesOf, freshFolder, textsBelow } from '../support/folders';
import { silentStderr } from '../support/stderr';

const folder = freshFolder();
const at = (path: string): string => join(folder(), path);
silentStderr();
// Each app here stands for another run of the program.
ProcessWrites.isKept = false;

describeConformance('manifests that sops encrypts', { judges: ['sops', 'age-keygen'] }, () => {
  const FILE = 'dist/shop-secrets.sops.k8s.yaml';
  const newKey = (): string => execFileSync(judge('age-keygen'), { encoding: 'utf8', stdio: 'pipe' });
  const publicOf = (pair: string): string => /age1\w+/.exec(pair)![0];
  let key: string;
  beforeAll(() => (key = newKey()));

  function synth(value: string, props: Partial<SopsEncryptionProps> | 'plain' = {}): string {
    const digestKey = SecretValue.unsafePlainText('k'.repeat(32));
    const encryption =
      props === 'plain'
        ? {}
        : {
            encryption: new SopsEncryption({
              recipients: [publicOf(key)],
              digestKey,
              program: judge('sops'),
              ...props,
            }),
          };
    const app = new ClusterApp({ outdir: at('dist'), lock: false, ...encryption });
    const chart = new Chart(app, 'shop', { disableResourceNameHashes: true });
    const secret = SecretValue.unsafePlainText(value);
    // Keys with the names of those that stay readable must not stay readable themselves.
    new ApiObject(chart, 'one', {
      apiVersion: 'v1',
      kind: 'Secret',
      stringData: { kind: secret, metadata: secret, a_unencrypted: secret, word: 'yes' },
    });
    new ApiObject(chart, 'two', {
      apiVersion: 'example.org/v1',
      kind: 'Login',
      spec: { port: 22, keys: [secret] },
    });
    app.synth();
    return readFileSync(at(props === 'plain' ? FILE.replace('.sops', '') : FILE), 'utf8');
  }

  it('replace the plain ones, and decrypt to the same content', () => {
    const plain = synth('hunter-two\nпароль\n', 'plain');
    expect(synth('hunter-two\nпароль\n')).toContain('name: shop-one');
    expect(JSON.stringify(textsBelow(folder()))).not.toContain('hunter-two');
    const decrypted = execFileSync(judge('sops'), ['decrypt', at(FILE)], {
      encoding: 'utf8',
      env: { SOPS_AGE_KEY: key, HOME: folder() },
    });
    expect(loadAll(decrypted)).toEqual(loadAll(plain));
  });

  it('stay the same in a new clone, until the content or the recipients change', () => {
    const first = synth('one');
    rmSync(at('kvorum.out'), { recursive: true });
    expect(synth('one', { program: at('not-needed') })).toBe(first);
    expect(synth('two')).not.toBe(first);
    const other = publicOf(newKey());
    expect(synth('two', { recipients: [other] })).toContain(other);
  });

  it('are written again after an edit', () => {
    synth('one');
    edit(at(FILE), (text) => text.replace('shop-one', 'shop-six'));
    expect(synth('one')).toContain('shop-one');
  });

  it('may be committed, unlike the file in plain text', () => {
    execFileSync('git', ['init', '--quiet', folder()]);
    const added = (): string => execFileSync('git', ['add', '--all', '--dry-run'], { cwd: folder(), encoding: 'utf8' });
    synth('one', 'plain');
    expect(added()).not.toContain('-secrets.');
    synth('one');
    expect(added()).toContain(FILE);
  });

  it.each([
    ['KV1570', { program: 'no-such-sops' }],
    ['KV1570', { program: 'echo' }],
    ['KV1103', { digestKey: SecretValue.unsafePlainText('short') }],
    ['KV1203', { recipients: ['AGE-SECRET-KEY-1'] }],
  ])('are rejected with %s for %j, and nothing is written', (code, props) => {
    expect(codesOf(() => synth('one', props))).toEqual([code]);
    expect(entriesOf(folder())).toEqual([]);
  });
});

describeConformance('the GitOps page', { shared: ['upstream/gitops'], judges: apiServerJudges }, () => {
  const [kustomization, ...controllers] = blocksOf(
    readFileSync(join(__dirname, '../../docs/how-to/gitops.md'), 'utf8'),
  );

  it('keeps nodes from being pruned, and applies them after the settings', () => {
    const app = ClusterApp.forTesting({ outdir: at('dist') });
    onHosts()(app);
    app.synth();
    writeFileSync(at('kustomization.yaml'), kustomization!.text);
    const built = execFileSync(judge('kubectl'), ['kustomize', folder()], { encoding: 'utf8' }).split('\n---\n');
    const kindsWith = (text: string): readonly string[] =>
      [...new Set(built.filter((one) => one.includes(text)).map((one) => /^kind: (.*)/m.exec(one)![1]!))].sort();
    expect(kindsWith('Prune=false')).toEqual(['ModuleConfig', 'NodeGroup', 'StaticInstance']);
    expect(kindsWith('prune: disabled')).toEqual(kindsWith('Prune=false'));
    expect(kindsWith('sync-wave')).toEqual(['NodeGroup', 'StaticInstance']);
  });

  it('has objects that match the Argo CD and Flux schemas', async () => {
    const server = await ApiServer.start({ crds: shared('upstream/gitops') });
    try {
      for (const name of ['argocd', 'flux-system']) await server.createNamespace(name);
      expect(controllers).toHaveLength(2);
      for (const { text } of controllers) {
        expect(await server.createDryRun(text)).toMatchObject({ accepted: true });
        expect(await server.createDryRun(text.replace('prune:', 'prunes:'))).toMatchObject({ accepted: false });
      }
    } finally {
      await server.stop();
    }
  });
});
