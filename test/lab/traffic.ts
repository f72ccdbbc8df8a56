/** Checks the Pod network: from a Pod on each node to the Pods on all nodes, to a ClusterIP, and to two DNS names. */
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import { until } from '../judges/run';
import { tell } from '../support/stderr';
import { write } from './files';
import { BUSYBOX_IMAGE } from './images';
import type { Lab } from './lab';

/** The requests of one check, each as `NODE -> TARGET`. */
export interface Traffic {
  readonly succeeded: readonly string[];
  readonly failed: readonly string[];
}

/** kubectl has no time limit of its own, and can hang while hosts boot. */
const CHECK_SECONDS = 60;

/** A wait that takes longer than this many ms prints what is missing: a run that passes in the end keeps no logs. */
const REPORT_INTERVAL = 120_000;

const labels = { app: 'echo' };

/** Each Pod answers with the name of its node. As process 1, httpd would ignore SIGTERM and delay every reboot. */
const container = {
  name: 'echo',
  image: BUSYBOX_IMAGE,
  command: ['sh', '-c', 'echo $NODE > /tmp/index.html; trap exit TERM; httpd -f -p 8080 -h /tmp & wait'],
  env: [{ name: 'NODE', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }],
  readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1 },
};
const pod = { tolerations: [{ operator: 'Exists' }], terminationGracePeriodSeconds: 1, containers: [container] };
const OBJECTS = [
  {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: { name: 'echo' },
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } },
  },
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'echo' },
    spec: { selector: labels, ports: [{ port: 80, targetPort: 8080 }] },
  },
];

/** Runs kubectl on the lab's network, and returns its output. It must succeed, within `seconds` unless that is 0. */
export async function kubectl(lab: Lab, kubeconfig: string, args: string, seconds = 0): Promise<string> {
  const { code, stdout, stderr } = await lab.run(`timeout --foreground ${seconds} kubectl ${args}`, {
    env: { KUBECONFIG: kubeconfig },
  });
  if (code !== 0) throw new Error(`kubectl ${args}: exit code ${code}\n${stdout}${stderr}`);
  return stdout;
}

/** Starts the Pods and the Service that `checkTraffic` uses. */
export async function deployEcho(lab: Lab, kubeconfig: string): Promise<void> {
  const manifest = join(lab.folder, 'echo.json');
  write(manifest, JSON.stringify({ apiVersion: 'v1', kind: 'List', items: OBJECTS }));
  await kubectl(lab, kubeconfig, `apply --filename ${manifest}`);
  await kubectl(lab, kubeconfig, 'rollout status daemonset/echo --timeout=10m');
}

/** Sends each request once: `nodes.length * (nodes.length + 3)` in all. */
export async function checkTraffic(lab: Lab, kubeconfig: string, nodes: readonly string[]): Promise<Traffic> {
  const get = async (what: string) =>
    JSON.parse(await kubectl(lab, kubeconfig, `get ${what} --output json`, CHECK_SECONDS));
  const { items } = await get('pods --selector app=echo');
  const pods = nodes.map((node) => {
    const found = items.find((item: any) => item.spec.nodeName === node);
    if (found === undefined) throw new Error(`${node} has no echo Pod`);
    return { node, name: found.metadata.name as string, address: found.status.podIP as string };
  });
  const targets = [
    ...pods.map(({ node, address }) => ({ label: node, host: `${address}:8080`, answers: [node] })),
    { label: 'ClusterIP', host: (await get('service echo')).spec.clusterIP, answers: nodes },
    ...['echo.default.svc.cluster.local', 'echo'].map((name) => ({ label: name, host: name, answers: nodes })),
  ];
  const script = targets.map(({ label, host }) => `echo "${label}=$(timeout 5 wget -qO- http://${host}/)" &`).join(' ');

  const traffic = { succeeded: [] as string[], failed: [] as string[] };
  const outputs = await Promise.all(
    pods.map(({ name }) => kubectl(lab, kubeconfig, `exec ${name} -- sh -c '${script} wait'`, CHECK_SECONDS)),
  );
  for (const [i, { node }] of pods.entries()) {
    const lines = outputs[i]!.split('\n');
    for (const { label, answers } of targets) {
      const isAnswered = answers.some((answer) => lines.includes(`${label}=${answer}`));
      traffic[isAnswered ? 'succeeded' : 'failed'].push(`${node} -> ${label}`);
    }
  }
  return traffic;
}

/** Waits for a check in which every request succeeds: Pods, routes and Service rules follow a change with a delay. */
export async function waitForTraffic(lab: Lab, kubeconfig: string, nodes: readonly string[]): Promise<void> {
  let problems: readonly string[] = [];
  let reportedAt = Date.now();
  const works = async (): Promise<boolean> => {
    problems = await checkTraffic(lab, kubeconfig, nodes).then(
      ({ failed }) => failed,
      (error: Error) => [error.message],
    );
    if (problems.length > 0 && Date.now() - reportedAt > REPORT_INTERVAL) {
      const pods = await kubectl(lab, kubeconfig, 'get pods --all-namespaces --output wide', CHECK_SECONDS).catch(
        String,
      );
      tell(['Still waiting for traffic:', ...problems, pods].join('\n'));
      reportedAt = Date.now();
    }
    // A check takes CPU time from the cluster.
    if (problems.length > 0) await pause(2000);
    return problems.length === 0;
  };
  await until('all requests succeed', works, 600_000).catch((error: Error) => {
    throw new Error([error.message, ...problems].join('\n'));
  });
}
