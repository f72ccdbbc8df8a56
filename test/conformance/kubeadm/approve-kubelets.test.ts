/** The script that approves kubelet certificates, with requests from openssl and a stub for kubectl. */
import { execFileSync, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { withValues } from '../../../lib/core/output/bash-source';
import source from '../../../lib/kubeadm/hosts/hardening/approve-kubelets.sh';
import { skipWithout } from '../../judges/shared';
import { freshFolder } from '../../support/folders';

skipWithout({ linux: true, judges: ['openssl'] });

const folder = freshFolder();
const OWN = ['DNS.1 = w1', 'IP.1 = 10.0.0.20'];

const KUBECTL = `#!/bin/sh
case $* in
  *'get certificatesigningrequests'*) [ "$PENDING" != down ] && echo "$PENDING" ;;
  *'get configmap'*) [ "$CONFIG_MAP" != down ] && echo "$CONFIG_MAP" ;;
esac
`;

/** A request in PEM. Like the kubelet, it has a PrintableString as its common name. */
function request(names: readonly string[] = OWN, commonName = 'system:node:w1'): string {
  const config = join(folder(), 'request.conf');
  const lines = ['[req]', 'prompt = no', 'string_mask = default', 'distinguished_name = name', 'req_extensions = more'];
  const subject = ['[name]', 'O = system:nodes', `CN = ${commonName}`];
  writeFileSync(config, [...lines, ...subject, '[more]', 'subjectAltName = @names', '[names]', ...names].join('\n'));
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', join(folder(), 'key')];
  return execFileSync('openssl', ['req', '-new', ...key, '-config', config], { encoding: 'utf8', stdio: 'pipe' });
}

function pending(pem: string, user = 'system:node:w1', name = 'csr-abcde'): string {
  return `${encodeURIComponent(name)} ${encodeURIComponent(user)} ${Buffer.from(pem).toString('base64')}`;
}

/** Runs the script on a master whose file lists m1 and w1, and returns its journal. */
function run(PENDING: string, CONFIG_MAP = ''): string {
  const hosts = join(folder(), 'hosts');
  writeFileSync(hosts, 'm1 10.0.0.10\nw1 10.0.0.20\n');
  writeFileSync(join(folder(), 'kubectl'), KUBECTL, { mode: 0o755 });
  const input = withValues(source, { programs: folder(), kubeconfig: 'none', hosts_file: hosts, config_map: 'hosts' });
  const env = { PATH: process.env.PATH, PENDING, CONFIG_MAP };
  const { status, stdout, stderr } = spawnSync('sh', ['-c', input], { env, encoding: 'utf8' });
  expect([status, stderr]).toEqual([0, '']);
  return stdout.replaceAll('<5>', '').trim();
}

it('approves the planned name and address, also after a request that it rejects', () => {
  expect(run(`${pending('nonsense', 'system:node:w1', 'first')}\n${pending(request())}`)).toBe(
    'first stays pending: it is not for exactly w1 and 10.0.0.20\napproved csr-abcde for w1',
  );
});

it.each<readonly [string, () => string]>([
  ['the address of another host', () => request(['DNS.1 = w1', 'IP.1 = 10.0.0.10'])],
  ['another address as well', () => request([...OWN, 'IP.2 = 10.0.0.10'])],
  ['another name as well', () => request([...OWN, 'DNS.2 = kubernetes'])],
  ['no address', () => request(['DNS.1 = w1'])],
  ['a name that is printed like the planned ones', () => request(['DNS.1 = "w1, IP Address:10.0.0.20"'])],
  ['the common name of another node', () => request(OWN, 'system:node:m1')],
  ['a longer common name', () => request(OWN, 'system:node:w10')],
  ['a second PEM block', () => request(['DNS.1 = kubernetes']) + request()],
])('does not approve a request with %s', (_, pem) => {
  expect(run(pending(pem()))).toBe('csr-abcde stays pending: it is not for exactly w1 and 10.0.0.20');
});

it.each(['system:node:m1', 'system:node:w2', 'system:bootstrap:abcdef', 'w1'])(
  'does not approve the request of w1 if %s makes it',
  (user) => expect(run(pending(request(), user))).toContain('stays pending'),
);

it.each(['--all', 'a b'])('does not pass the name %j to kubectl', (name) => {
  expect(run(pending(request(), 'system:node:w1', name))).toContain('a kubelet would not choose this name');
});

it('takes the planned hosts from the ConfigMap if there is one', () => {
  const added = pending(request(['DNS.1 = w2', 'IP.1 = 10.0.0.21'], 'system:node:w2'), 'system:node:w2', 'added');
  expect(run(`${added}\n${pending(request())}`, 'm1 10.0.0.10\nw2 10.0.0.21')).toBe(
    'approved added for w2\ncsr-abcde stays pending: w1 is not a planned node',
  );
});

it('approves nothing if the API does not respond, and is silent without requests', () => {
  expect([run('down'), run(pending(request()), 'down'), run('')]).toEqual([
    'cannot list the certificate requests',
    'cannot read the planned hosts',
    '',
  ]);
});
