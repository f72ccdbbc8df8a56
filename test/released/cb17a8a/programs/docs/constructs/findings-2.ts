import { Chart } from 'cdk8s';
import { ClusterApp, Findings } from 'kvorum';
import { Cni, CniModule, DeckhouseRelease } from 'kvorum/deckhouse';

const app = new ClusterApp();
Findings.of(app).acknowledge('KV1201:cni-cilium.newField', 'our patch release has it');
// The spread lets TypeScript accept the field.
const cni = Cni.cilium({ tunnelMode: 'VXLAN', ...({ newField: true } as object) });
new CniModule(new Chart(app, 'network'), 'cni', { release: DeckhouseRelease.V1_77, cni });
app.synth();
