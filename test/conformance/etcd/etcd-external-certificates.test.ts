/** The commands with which the page of ExternalEtcd issues certificates. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { EtcdVersion, ExternalEtcd, MemberForm } from 'kvorum/etcd';

import { must } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { freshFolder } from '../../support/folders';

const PAGE = readFileSync(join(__dirname, '../../../docs/constructs/external-etcd.md'), 'utf8');

describeConformance('the certificates of an external etcd', { judges: ['openssl'] }, () => {
  const folder = freshFolder();

  it('have the names and key usages that the members need, and share one CA', async () => {
    const cwd = folder();
    const commands = /## Issue the certificates[^]*?```sh\n([^]*?)```/.exec(PAGE)![1]!;
    await must('bash', ['-euo', 'pipefail', '-c', commands], { cwd });
    const read = (path: string): string => readFileSync(join(cwd, path), 'utf8');
    const etcdWith = (subnet: string) => () =>
      new ExternalEtcd({
        version: EtcdVersion.V3_6,
        token: 'prod-etcd-1',
        form: MemberForm.systemd({ program: '/usr/local/bin/etcd' }),
        members: [0, 1, 2].map((i) => ({
          ...{ name: `etcd-${i}`, address: `${subnet}.2${i}` },
          ...{ serverCertificate: read(`etcd-${i}/server.crt`), peerCertificate: read(`etcd-${i}/peer.crt`) },
        })),
      });
    expect(etcdWith('10.0.0')).not.toThrow();
    expect(etcdWith('10.0.1')).toThrow('10.0.1.20');
    const verify = ['verify', '-CAfile', 'etcd-2/ca.crt', '-purpose', 'sslclient'];
    expect(await must('openssl', [...verify, 'client/apiserver-etcd-client.crt', 'etcd-0/peer.crt'], { cwd })).toMatch(
      /OK\n.*OK\n/,
    );
  });
});
