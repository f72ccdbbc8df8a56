import { Chart, JsonPatch } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease } from 'kvorum/deckhouse';
import { Manifests } from 'kvorum/existing';

const yaml = '{ apiVersion: deckhouse.io/v1, kind: NodeGroup, metadata: { name: worker }, spec: { nodeType: Static } }';
const app = new ClusterApp();
const old = Manifests.fromYaml(new Chart(app, 'prod'), 'old', yaml, { release: DeckhouseRelease.V1_76 });
old.find('NodeGroup', 'worker').addJsonPatch(JsonPatch.add('/spec/kubelet', { maxPods: 120 }));
app.synth();
