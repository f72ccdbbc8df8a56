import { etcdJudges } from '../../judges/etcd/etcd';
import { describeConformance } from '../../judges/shared';
import { EtcdLife } from './runbooks-on-etcd';

describeConformance('runbooks on a real etcd', { judges: etcdJudges }, () => {
  test('the first run is killed before and after every step', () => EtcdLife.of('3.6', false), 1_500_000);
});
