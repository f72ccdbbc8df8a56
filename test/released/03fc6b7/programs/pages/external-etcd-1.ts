import { ClusterApp, OutputFile } from 'kvorum';
import { EtcdVersion, ExternalEtcd, MemberForm } from 'kvorum/etcd';

const etcd = new ExternalEtcd({
  version: EtcdVersion.V3_6,
  members: [
    { name: 'etcd-0', address: '10.0.0.20' },
    { name: 'etcd-1', address: '10.0.0.21' },
    { name: 'etcd-2', address: '10.0.0.22' },
  ],
  token: 'prod-etcd-1',
  form: MemberForm.systemd({ program: '/usr/local/bin/etcd' }),
});

const app = new ClusterApp();
etcd.addFiles(app, 'prod/etcd');
const flags = etcd.connection.apiServerFlags.join('\n');
new OutputFile(app, 'flags', { path: 'prod/etcd/kube-apiserver.flags.yaml', content: `${flags}\n` });
app.synth();
