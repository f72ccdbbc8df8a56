import { describeExternalEtcd } from '../conformance/etcd/external-etcd';

describeExternalEtcd('3.5');
