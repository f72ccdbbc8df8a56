// fails
import { Chart } from 'cdk8s';
import { ClusterApp, SecretValue } from 'kvorum';
import { DeckhouseRelease, NodeSshAccess } from 'kvorum/deckhouse';

const chart = new Chart(new ClusterApp(), 'racks');
const sudoPassword = SecretValue.fromEnv('SUDO_PASSWORD');
new NodeSshAccess(chart, 'racks', { user: 'ubuntu', sudoPassword, release: DeckhouseRelease.V1_71 });
