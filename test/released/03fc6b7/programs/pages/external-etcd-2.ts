// fails
import { EtcdVersion, ExternalEtcd, MemberForm } from 'kvorum/etcd';

new ExternalEtcd({
  version: EtcdVersion.V3_6,
  members: [
    { name: 'etcd-0', address: '10.0.0.20' },
    { name: 'etcd-1', address: '10.0.0.20', serverSans: ['10.0.0.20', 'etcd-1'] },
  ],
  token: 'etcd-cluster',
  form: MemberForm.systemd({ program: '/usr/local/bin/etcd' }),
  loadBalancer: { host: 'etcd.example.com' },
});
