/** `apply.sh` with the backend of `kvorum init`, on a real S3 server. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, request as forward } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';

import { NEW_PROGRAM } from '../../../lib/tools/scaffold/choices';
import { clusterProgram } from '../../../lib/tools/scaffold/cluster-programs';
import { Minio, minioJudges } from '../../judges/minio';
import { run, until } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { SSH_KEY } from '../../machine/cloud-clusters';
import { evaluate } from '../../support/evaluate';
import { freshFolder } from '../../support/folders';
import { renderScript } from '../../terraform/stubs';
import { stacksIn } from '../../yandex/cloud-cluster';

const PROGRAMS = ['terraform-1.15', 'tofu'] as const;

function backendOfInit(): object {
  const program = clusterProgram({
    ...{ name: 'project', cluster: 'prod', distribution: 'kubeadm', release: NEW_PROGRAM.kubeadm, masters: 1 },
    ...{ infrastructure: 'yandex', os: 'debian', ci: 'none', esm: false, sshKey: SSH_KEY },
  });
  const app = ClusterApp.forTesting();
  evaluate<{ cluster: (app: ClusterApp) => unknown }>(program).cluster(app);
  return (stacksIn(app).get('prod-network') as { terraform: { backend: { s3: object } } }).terraform.backend.s3;
}

describeConformance('a state in a bucket', { judges: [...minioJudges, ...PROGRAMS] }, () => {
  const folder = freshFolder();
  let minio: Minio;
  let backend: object;
  let bucket = '';
  /** The headers of all requests, which pass through `proxy`. */
  const headers = new Set<string>();
  const proxy = createServer((request, response) => {
    for (const name of Object.keys(request.headers)) headers.add(name);
    const passed = forward(minio.url + request.url, { method: request.method, headers: request.headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode!, answer.headers)),
    );
    request.pipe(passed.on('error', () => response.destroy()));
  });
  beforeAll(async () => {
    backend = backendOfInit();
    minio = await Minio.start();
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
  });
  afterAll(async () => {
    await proxy[Symbol.asyncDispose]();
    await minio.stop();
  });
  let buckets = 0;
  beforeEach(async () => {
    await minio.createBucket((bucket = `state-${buckets++}`));
    headers.clear();
  });
  const listFiles = async () => (await minio.versions(bucket)).map(({ key }) => key).sort();

  describe.each(PROGRAMS)('with %s', (program) => {
    /** Writes a checkout whose only resource is being created until the file `release` exists. Returns its environment. */
    function write(checkout: string, settings: object = {}): Record<string, string> {
      const s3 = {
        ...backend,
        ...{ bucket, key: 'network', use_path_style: true },
        endpoints: { s3: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}` },
        ...settings,
      };
      const command = `touch ${folder()}/started; until [ -e ${folder()}/release ]; do sleep 0.1; done`;
      const one = { provisioner: { 'local-exec': { command } } };
      const stack = { terraform: { backend: { s3 } }, resource: { terraform_data: { one } } };
      const at = (path = '') => join(folder(), checkout, path);
      mkdirSync(at('network'), { recursive: true });
      writeFileSync(at('network/cdk.tf.json'), JSON.stringify(stack, undefined, 2));
      writeFileSync(at('apply.sh'), renderScript([{ id: 'network', path: '', hosts: [] }]));
      writeFileSync(at('stacks.txt'), '# .\n');
      return {
        ...{
          PATH: process.env.PATH!,
          HOME: folder(),
          TF: judge(program),
          KVORUM_STACKS: at(),
          CHECKPOINT_DISABLE: '1',
        },
        ...{ AWS_ACCESS_KEY_ID: minio.rootKey.accessKey, AWS_SECRET_ACCESS_KEY: minio.rootKey.secretKey },
        AWS_EC2_METADATA_DISABLED: 'true',
      };
    }
    const apply = (checkout: string, settings: object = {}, ...words: readonly string[]) =>
      run('bash', [join(folder(), checkout, 'apply.sh'), ...words], { env: write(checkout, settings) });
    const release = () => writeFileSync(join(folder(), 'release'), '');

    /** Does something while a run holds the lock, and then sends a signal to that run's process group. */
    async function interrupt(checkout: string, signal: NodeJS.Signals, meanwhile?: () => Promise<void>): Promise<void> {
      rmSync(join(folder(), 'started'), { force: true });
      const options = { env: write(checkout), detached: true, stdio: ['ignore', 'pipe', 'ignore'] } as const;
      const child = spawn('bash', [join(folder(), checkout, 'apply.sh')], { ...options, stdio: [...options.stdio] });
      child.stdout!.resume();
      const closed = once(child, 'close');
      try {
        await until('the apply starts', () => child.exitCode !== null || existsSync(join(folder(), 'started')));
        await meanwhile?.();
      } finally {
        process.kill(-child.pid!, signal);
        await closed;
      }
    }

    it('is locked during a run, which keeps another checkout out but lets it refresh', async () => {
      await interrupt('mine', 'SIGINT', async () => {
        expect(await listFiles()).toContain('network.tflock');
        expect(await apply('other')).toMatchObject({
          code: 1,
          stderr: expect.stringContaining('acquiring the state lock'),
        });
        expect(await apply('other', {}, '--refresh')).toMatchObject({ code: 0 });
      });
      expect(await listFiles()).toEqual(['network']);
      // Object Storage does not document these.
      expect([...headers].filter((name) => /checksum|trailer/.test(name))).toEqual([]);
    });

    it('is freed by the checkout whose run was killed, and by no other', async () => {
      await interrupt('mine', 'SIGKILL');
      release();
      expect(await apply('other')).toMatchObject({ code: 1 });
      expect(await listFiles()).toContain('network.tflock');
      expect(await apply('mine')).toMatchObject({ code: 0, stderr: expect.stringContaining('It is freed') });
      expect(await listFiles()).toEqual(['network']);
    });

    it.each([
      ['another owner', { Who: 'colleague@laptop' }],
      ['an earlier run', { Created: '2020-01-01T00:00:00Z' }],
      ['a later run', { Created: '2200-01-01T00:00:00Z' }],
    ])('keeps the lock of %s after a killed run', async (_, change) => {
      await interrupt('mine', 'SIGKILL');
      const [file, remote] = [join(folder(), 'lock'), `s3/${bucket}/network.tflock`];
      writeFileSync(file, JSON.stringify({ ...JSON.parse(await minio.mc('cat', remote)), ...change }));
      await minio.mc('cp', file, remote);
      release();
      expect(await apply('mine')).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('acquiring the state lock'),
      });
    });

    it('gets its lock without a migration', async () => {
      release();
      expect(await apply('mine', { use_lockfile: undefined })).toMatchObject({ code: 0 });
      expect(headers).not.toContain('if-none-match');
      // A state that moves at the same time is still the operator's to migrate.
      expect((await apply('mine', { key: 'other' })).stderr).toContain('Backend configuration changed');
      expect(await apply('mine')).toMatchObject({ code: 0, stdout: expect.stringContaining('No changes') });
      expect(headers).toContain('if-none-match');
    });
  });
});
