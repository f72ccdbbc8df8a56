import { join } from 'node:path';

import { ApiObject, Chart } from 'cdk8s';
import { TerraformStack, TerraformVariable } from 'cdktf';

import { ClusterApp, OutputFile, SecretValue } from 'kvorum';
import { MachineConfig, MachineOs } from 'kvorum/machine';

import { errorsOf } from '../../support/errors';
import { entriesOf, freshFolder } from '../../support/folders';

const folder = freshFolder();
const secret = SecretValue.unsafePlainText('hunter2');
const secretObject = (app: ClusterApp, value: unknown) =>
  new ApiObject(new Chart(app, 'chart'), 'login', {
    apiVersion: 'v1',
    kind: 'Secret',
    data: { url: value, password: secret.base64() },
  });
const file = (app: ClusterApp, content: SecretValue) => new OutputFile(app, 'env', { path: 'env', content });

describe.each<[string, (app: ClusterApp, text: string) => unknown]>([
  ['the base64 of a Secret', (app, text) => secretObject(app, Buffer.from(text).toString('base64'))],
  ['a secret that is encoded later', (app, text) => secretObject(app, SecretValue.unsafePlainText(text).base64())],
  [
    'a file with a secret',
    (app, text) =>
      file(
        app,
        SecretValue.combine([secret], ([value]) => `${value} ${text}`),
      ),
  ],
  ['a conversion of a secret', (app, text) => file(app, secret.transformed('url', (value) => value + text).base64())],
  [
    'a machine config with a secret',
    (app, text) =>
      new MachineConfig(app, 'host', {
        os: MachineOs.fedoraCoreOs({ ignition: '2.20.0' }),
        parts: [text, secret].map((contents, i) => ({
          name: `file-${i}`,
          bind: (machine) => machine.addFile({ path: `/etc/file-${i}`, contents }),
        })),
      }),
  ],
])('%s', (_, add) => {
  function synth(isToken: boolean): void {
    const app = new ClusterApp({ outdir: join(folder(), 'dist'), lock: false });
    const { stringValue } = new TerraformVariable(new TerraformStack(app, 'shared'), 'bucket', {});
    add(app, `s3:${isToken ? stringValue : 'backups'}`);
    app.synth();
  }

  it('may not have a Terraform token', () => {
    expect(new Set(errorsOf(() => synth(true)).map(({ code }) => code))).toEqual(new Set(['KV1510']));
    expect(entriesOf(folder())).toEqual([]);
  });

  it('may have a fixed value', () => expect(() => synth(false)).not.toThrow());
});
