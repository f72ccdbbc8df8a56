/** The real Terraform locks a state in a bucket, also one that had no lock when its folder was initialized. */
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';

import { run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { terraformJudges, terraformNeeds } from '../../judges/terraform';
import { freshFolder } from '../../support/folders';
import { renderScript } from '../../terraform/stubs';

describeConformance('a state in a bucket', terraformNeeds, () => {
  const folder = freshFolder();
  const files = new Map<string, string>();
  const locked: string[] = [];
  const bucket = createServer(async (request, response) => {
    const { pathname: name, searchParams } = new URL(request.url!, 'http://bucket');
    const body = await text(request);
    const answer = (status: number, content = ''): unknown =>
      response.writeHead(status, { 'Content-Length': Buffer.byteLength(content) }).end(content);
    if (searchParams.has('list-type')) return answer(200, '<ListBucketResult></ListBucketResult>');
    if (request.method === 'DELETE') return answer(files.delete(name) ? 204 : 404);
    if (request.method !== 'PUT') {
      return files.has(name) ? answer(200, files.get(name)) : answer(404, '<Error><Code>NoSuchKey</Code></Error>');
    }
    if (request.headers['if-none-match'] === '*') {
      if (files.has(name)) return answer(412, '<Error><Code>PreconditionFailed</Code></Error>');
      locked.push(name);
    }
    files.set(name, body);
    return answer(200);
  });
  beforeAll(() => once(bucket.listen(0, '127.0.0.1'), 'listening'));
  afterAll(() => bucket[Symbol.asyncDispose]());

  function apply(settings: object, ...words: readonly string[]): ReturnType<typeof run> {
    const checks = [
      'credentials_validation',
      'metadata_api_check',
      'region_validation',
      'requesting_account_id',
      's3_checksum',
    ];
    const s3 = {
      ...{
        bucket: 'state',
        key: 'network',
        region: 'ru-central1',
        use_path_style: true,
        access_key: 'a',
        secret_key: 'b',
      },
      endpoints: { s3: `http://127.0.0.1:${(bucket.address() as AddressInfo).port}` },
      ...Object.fromEntries(checks.map((check) => [`skip_${check}`, true])),
      ...settings,
    };
    const stack = { terraform: { backend: { s3 } }, resource: { terraform_data: { one: {} } } };
    mkdirSync(join(folder(), 'network'), { recursive: true });
    writeFileSync(join(folder(), 'network/cdk.tf.json'), JSON.stringify(stack, undefined, 2));
    writeFileSync(join(folder(), 'apply.sh'), renderScript([{ id: 'network', path: '', hosts: [] }]));
    writeFileSync(join(folder(), 'stacks.txt'), '# .\n');
    const env = { TF: judge(terraformJudges[0]!), KVORUM_STACKS: folder(), CHECKPOINT_DISABLE: '1' };
    return run('bash', [join(folder(), 'apply.sh'), ...words], { env });
  }

  it('gets its lock without a migration, which then keeps another run out', async () => {
    expect(await apply({})).toMatchObject({ code: 0 });
    expect(locked).toEqual([]);
    // A state that moves at the same time is still the operator's to migrate.
    expect((await apply({ use_lockfile: true, key: 'other' })).stderr).toContain('Backend configuration changed');
    expect(await apply({ use_lockfile: true })).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('No changes'),
    });
    expect([[...new Set(locked)], [...files.keys()]]).toEqual([['/state/network.tflock'], ['/state/network']]);
    files.set('/state/network.tflock', JSON.stringify({ ID: 'of-a-colleague' }));
    expect(await apply({ use_lockfile: true })).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('of-a-colleague'),
    });
    expect(await apply({ use_lockfile: true }, '--refresh')).toMatchObject({ code: 0 });
  });
});
