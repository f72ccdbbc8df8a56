// fails
import { TerraformStack } from 'cdktf';
import { ClusterApp } from 'kvorum';
import { YandexNetwork } from 'kvorum/yandex';

const stack = new TerraformStack(new ClusterApp(), 'lab-network');
new YandexNetwork(stack, 'network', { name: 'lab', cidr: '100.64.0.0/16' });
