/** The real cdk8s-cli previews the example `company-platform`, as its README says. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { describeConformance, judge } from '../../judges/shared';
import { COMPANY_PLATFORM, CompanyPlatform } from '../../package/company-platform';
import { textsBelow } from '../../support/folders';

describeConformance('cdk8s synth in the company example', { judges: ['cdk8s'] }, () => {
  let repo: CompanyPlatform;
  beforeAll(() => {
    repo = new CompanyPlatform();
  });
  afterAll(() => repo.remove());

  const synth = (variables: NodeJS.ProcessEnv = {}) =>
    repo.run(judge('cdk8s'), ['synth'], { CDK8S_CHECK_UPGRADE: 'false', ...variables });

  it('previews both environments without secrets', () => {
    const readme = readFileSync(join(COMPANY_PLATFORM, 'README.md'), 'utf8');
    const words = /^(.*) npx cdk8s synth$/m.exec(readme)![1]!.split(' ');
    expect(synth(Object.fromEntries(words.map((word) => word.split('='))))).toMatchObject({ status: 0 });
    const files = textsBelow(join(repo.folder, 'preview'));
    expect(files).toMatchObject(textsBelow(join(COMPANY_PLATFORM, 'golden/preview')));
    for (const name of ['dev', 'prod']) {
      expect(files[`kvorum.out/${name}/dhctl/config.yml`]).toContain(`prefix: ${name}\n`);
    }
    expect(existsSync(join(repo.folder, 'kvorum.out'))).toBe(false);
  });

  it('needs the secrets for the real output', () => {
    const { status, stdout, stderr } = synth();
    expect([status, stdout + stderr]).toEqual([1, expect.stringContaining('KV1101')]);
  });
});
