/** Whether a cluster of Ignition hosts is healthy. */
import { join } from 'node:path';

import { must, run } from '../judges/run';
import { judge } from '../judges/shared';
import type { Host } from '../lab/host';
import { inNamespace } from '../lab/network';
import type { ClusterLab } from './cluster-lab';

const STATIC_PODS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd'];

/** Returns what is wrong with the cluster. */
export async function findProblems(lab: ClusterLab): Promise<readonly string[]> {
  const hosts = lab.hosts.map(({ name }) => lab.host(name));
  const masters = lab.hosts.filter(({ role }) => role === 'master').map(({ name }) => lab.host(name));
  const off = hosts.filter(({ pid }) => pid === undefined);
  if (off.length > 0) return off.map(({ name }) => `${name} is off`);

  const checks = [
    ...hosts.map(
      (host) => () =>
        checkServices(
          host,
          masters.some(({ name }) => name === host.name),
        ),
    ),
    () => checkVirtualIp(lab),
    () => checkObjects(hosts, masters),
    () => checkEtcd(masters),
  ];
  const problems: string[] = [];
  for (const check of checks) problems.push(...(await check().catch((error: Error) => [error.message])));
  return problems;
}

export async function findHolders(lab: ClusterLab): Promise<readonly string[]> {
  const holders: string[] = [];
  for (const { name } of lab.hosts) {
    const { stdout } = await run('ip', ['-n', lab.host(name).namespace, '-oneline', 'address']);
    if (stdout.includes(` ${lab.virtualIp}/`)) holders.push(name);
  }
  return holders;
}

/** Each host is checked directly, because the API reports a dead node as Ready for about 40 s. */
async function checkServices(host: Host, isMaster: boolean): Promise<readonly string[]> {
  const urls = ['http://127.0.0.1:10248/healthz', ...(isMaster ? [`https://${host.address}:6443/livez`] : [])];
  const commands = [
    'systemctl --failed --no-legend --plain',
    ...urls.map((url) => `curl -fsk -m 3 -o /dev/null ${url} || echo '${url} fails'`),
  ];
  const lines = (await host.exec(commands.join('; '))).split('\n').filter(Boolean);
  return lines.map((line) => `${host.name}: ${line}`);
}

async function checkVirtualIp(lab: ClusterLab): Promise<readonly string[]> {
  if (lab.virtualIp === undefined) return [];
  const holders = await findHolders(lab);
  return holders.length === 1 ? [] : [`${holders.length} hosts have the virtual address: ${holders.join(' ')}`];
}

async function checkObjects(hosts: readonly Host[], masters: readonly Host[]): Promise<readonly string[]> {
  const template = '{range .items[*]}{.metadata.name}={.status.conditions[?(@.type=="Ready")].status} {end}';
  const command = `kubectl --request-timeout=5s --namespace kube-system get nodes,pods --output 'jsonpath=${template}'`;
  const states = (await masters[0]!.exec(command)).split(' ');
  const pods = masters.flatMap(({ name }) => STATIC_PODS.map((pod) => `${pod}-${name}`));
  return [...hosts.map(({ name }) => name), ...pods]
    .filter((name) => !states.includes(`${name}=True`))
    .map((name) => `${name} is not Ready`);
}

async function checkEtcd(masters: readonly Host[]): Promise<readonly string[]> {
  const { disk, namespace } = masters[0]!;
  const pki = join(disk, 'etc/kubernetes/pki/etcd');
  const options = [
    ...[`--cacert=${pki}/ca.crt`, `--cert=${pki}/healthcheck-client.crt`, `--key=${pki}/healthcheck-client.key`],
    `--endpoints=${masters.map(({ address }) => `https://${address}:2379`).join(',')}`,
    '--command-timeout=3s',
  ];
  const etcdctl = (...args: readonly string[]): Promise<string> =>
    must('ip', inNamespace(namespace, judge('etcdctl-3.6'), ...options, ...args));
  await etcdctl('endpoint', 'health');
  const { members } = JSON.parse(await etcdctl('member', 'list', '--write-out=json')) as {
    members: { name: string; isLearner?: boolean }[];
  };
  const found = members.map(({ name, isLearner }) => (isLearner === true ? `${name} (learner)` : name)).sort();
  const expected = masters.map(({ name }) => name).sort();
  return found.join() === expected.join() ? [] : [`the etcd members are ${found.join(', ')}`];
}
