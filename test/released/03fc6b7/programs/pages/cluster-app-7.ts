// fails
import { ClusterApp } from 'kvorum';

new ClusterApp({ kvorumOutdir: '.' }).synth();
