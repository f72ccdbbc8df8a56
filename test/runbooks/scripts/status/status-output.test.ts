/** status.sh --json and --report. */
import { execFileSync } from 'node:child_process';

import { kubeadmShape } from '../../shapes';
import { StatusHosts } from './status-hosts';

let world: StatusHosts;
beforeEach(() => (world = new StatusHosts(kubeadmShape(1))));
afterEach(() => world.end());

test('--json has the table and the findings, whatever a log contains', async () => {
  const words = 'Error: "quoted" back\\slash\ttab %s';
  world.stop('10.0.0.1', 'kube-scheduler');
  world.log('10.0.0.1', 'kube-scheduler', words);
  const { code, stdout } = await world.look(['--json']);
  expect([code, JSON.parse(stdout)]).toEqual([
    4,
    {
      cluster: 'prod',
      exitCode: 4,
      masters: [expect.objectContaining({ name: 'master-1', etcd: 'member', api: 'ready', version: null })],
      findings: [
        {
          id: 'component-down',
          repair: { runbooks: ['repair-host'], action: expect.stringMatching(/^\.\/repair-host\.sh --node master-1/) },
          severity: 'problem',
          hosts: ['master-1'],
          subject: null,
          message: expect.stringContaining(words.replace('\t', ' ')),
        },
      ],
    },
  ]);
});

test('--json of a healthy cluster has no findings', async () => {
  expect(JSON.parse((await world.look(['--json'])).stdout)).toMatchObject({ exitCode: 0, findings: [] });
});

test('--report has the findings and the logs, without secrets', async () => {
  const secret = 'hidden';
  const lines = [
    'an ordinary line',
    `joining with ${secret}.0123456789abcdef now`,
    `Authorization: Bearer ${secret}`,
    `eyJhbGci.${secret}.c2ln`,
    `proxy https://user:${secret}@proxy.example.org`,
    `{"password":"${secret}"} AWS_SECRET_ACCESS_KEY=${secret}`,
    ...['-----BEGIN EC PRIVATE KEY-----', secret, '-----END EC PRIVATE KEY-----'],
    `key1 ${secret}${'A'.repeat(37)}=`,
    `&Container{Name:db,Command:[mysql -p${secret}],Args:[a] ${secret}],WorkingDir:,Env:[]EnvVar{EnvVar{Name:a,Value:b, ${secret}`,
    `\t${secret},ValueFrom:nil,},EnvVar{Name:dsn,Value:${secret},ValueFrom:nil,},},} start failed`,
    `{"env":[{"name":"dsn","value":"a \\" ${secret}"}],"args":["--password","${secret}"]}`,
    `err="{\\"name\\":\\"dsn\\",\\"value\\":\\"a ${secret}\\"}"`,
    `DSN=${secret} run --password ${secret} --db-pass='a ${secret}' --token "a ${secret}" --port 5432`,
    'the last line',
  ];
  world.write('10.0.0.1', 'journal-kubelet', `${lines.join('\n')}\n`);
  world.override('ip', "'-br address' | route) ;;");
  world.override('systemctl', "'list-units --failed --no-pager') ;;");
  const archive = world.path('out.tar.gz');
  expect(await world.look(['--report', archive])).toMatchObject({ code: 0, stderr: expect.stringContaining(archive) });
  const names = execFileSync('tar', ['-tzf', archive], { encoding: 'utf8' }).trim().split('\n');
  expect(names.sort()).toEqual(['out/', 'out/master-1.log', 'out/status.json', 'out/status.txt']);
  const contents = execFileSync('tar', ['-xOzf', archive], { encoding: 'utf8' });
  expect(
    contents.match(/No problems found|an ordinary line|the last line|start failed|--port 5432|hidden/g)?.sort(),
  ).toEqual(['--port 5432', 'No problems found', 'an ordinary line', 'start failed', 'the last line']);
});
