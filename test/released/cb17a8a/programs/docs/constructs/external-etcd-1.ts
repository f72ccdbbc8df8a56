import { ClusterApp } from 'kvorum';
import { EtcdVersion, ExternalEtcd, MemberForm } from 'kvorum/etcd';

const etcd = new ExternalEtcd({
  version: EtcdVersion.V3_6,
  members: [0, 1, 2].map((i) => ({ name: `etcd-${i}`, address: `10.0.0.2${i}` })),
  token: 'prod-etcd-1',
  form: MemberForm.systemd({ program: '/usr/local/bin/etcd' }),
});
const app = new ClusterApp();
etcd.addFiles(app, 'prod/etcd');
app.synth();
