/** An add-on in a chart of its own, with its objects in the worst order: a workload, a custom resource, its large CRD, their Namespace. */
import { join } from 'node:path';

import { edit } from '../docs/tutorial';
import { write } from './files';
import { BUSYBOX_IMAGE } from './images';
import type { Journey } from './journey';

const labels = { app: 'greeter' };
const metadata = { name: 'greeter', namespace: 'greeter' };
const container = {
  name: 'greeter',
  image: BUSYBOX_IMAGE,
  command: ['sh', '-c', 'echo hello > /tmp/index.html; exec httpd -f -p 8080 -h /tmp'],
  readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1 },
};
const template = { metadata: { labels }, spec: { terminationGracePeriodSeconds: 1, containers: [container] } };
// A client-side apply stores the whole object in an annotation, which holds 256 KiB.
const schema = { openAPIV3Schema: { type: 'object', description: 'A greeting. '.repeat(25_000) } };
const OBJECTS = [
  { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { selector: { matchLabels: labels }, template } },
  { apiVersion: 'example.org/v1', kind: 'Greeting', metadata },
  {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'greetings.example.org' },
    spec: {
      group: 'example.org',
      scope: 'Namespaced',
      names: { kind: 'Greeting', plural: 'greetings' },
      versions: [{ name: 'v1', served: true, storage: true, schema }],
    },
  },
  { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'greeter' } },
];

/** Adds the add-on to a project from `kvorum init`. */
export function addAddOn(project: string): void {
  write(join(project, 'greeter.yaml'), OBJECTS.map((object) => `---\n${JSON.stringify(object)}\n`).join(''));
  edit(
    join(project, 'main.ts'),
    [/^/, "import { Chart, Include } from 'cdk8s';\n"],
    ['cluster(app);', "new Include(new Chart(cluster(app), 'greeter'), 'objects', { url: 'greeter.yaml' });"],
  );
}

export async function expectAddOnWorking(journey: Journey): Promise<void> {
  const kubectl = (args: string) => journey.kubectl(`--namespace greeter ${args}`);
  expect(await kubectl('get greetings --output name')).toBe('greeting.example.org/greeter\n');
  await kubectl('rollout status deployment/greeter --timeout=5m');
  expect(await kubectl('exec deployment/greeter -- wget -qO- http://127.0.0.1:8080/')).toBe('hello\n');
}
