// fails
import { ClusterApp } from 'kvorum';

new ClusterApp({ outDir: 'out' } as object);
