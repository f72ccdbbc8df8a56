// fails
import { ClusterApp } from 'kvorum';

new ClusterApp({ outdir: 'out', kvorumOutdir: 'out/files' }).synth();
