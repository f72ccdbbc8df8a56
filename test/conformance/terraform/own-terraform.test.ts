/** Hosts from the user's own Terraform, as docs/constructs/existing-hosts.md describes them. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { Token } from 'cdktf';
import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';

import { asRunning } from '../../deckhouse/running';
import { textOf } from '../../docs/guides';
import { blocksOf } from '../../docs/page';
import { load } from '../../docs/program';
import { describeConformance, judge } from '../../judges/shared';
import { terraformJudges, terraformNeeds } from '../../judges/terraform';
import { freshFolder } from '../../support/folders';
import { silentStderr } from '../../support/stderr';

const CONFIGURATION = `resource "terraform_data" "master" {
  count = 3
  input = cidrhost("10.0.0.0/24", 10 + count.index)
}
output "masters" {
  value = { for i, machine in terraform_data.master : "master-\${i}" => machine.output }
}
`;

describeConformance("hosts from the user's own Terraform", terraformNeeds, () => {
  const folder = freshFolder();
  silentStderr();

  it('cannot have a token as their address, and the error says what to do', () => {
    const create = (address: string) => () =>
      asRunning(
        new MultiMasterCluster(ClusterApp.forTesting(), 'prod', {
          replicas: 1,
          infrastructure: new ExistingHosts({ masters: [{ name: 'a', address }] }),
        }),
      );
    expect(create(Token.asString({ resolve: () => '' }))).toThrow(/KV2004[^]*terraform output -json/);
    expect(create('10.0.0')).toThrow('give the host a DNS-1123 name and an IPv4 address');
  });

  it('are read from its output', () => {
    const [command, example] = blocksOf(textOf('constructs/existing-hosts.md')).filter(({ text }) =>
      text.includes('masters.json'),
    );
    writeFileSync(join(folder(), 'main.tf'), CONFIGURATION);
    const script = `terraform() { command "$TF" "$@"; }; terraform apply -auto-approve; ${command!.text}`;
    const env = { PATH: process.env.PATH, HOME: folder(), TF: judge(terraformJudges[0]!), CHECKPOINT_DISABLE: '1' };
    execFileSync('bash', ['-ec', script], { cwd: folder(), env });

    const { hostsFromTerraform } = load(example!.text) as { hostsFromTerraform: (file: string) => ExistingHosts };
    const app = ClusterApp.forTesting();
    asRunning(
      new MultiMasterCluster(app, 'prod', {
        replicas: 3,
        infrastructure: hostsFromTerraform(join(folder(), 'masters.json')),
      }),
    );
    expect(app.render().find(({ path }) => path.endsWith('shape.json'))?.text).toContain(
      '"master-2": {"address":"10.0.0.12"',
    );
  });
});
