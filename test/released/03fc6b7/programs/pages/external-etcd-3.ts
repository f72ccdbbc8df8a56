// fails
import { EtcdConnection } from 'kvorum/etcd';

new EtcdConnection({ endpoints: ['http://10.0.0.20:2379'] });
