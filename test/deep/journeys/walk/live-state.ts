/** Compares a running cluster with its program. It reads processes and objects itself, and trusts no script of the library. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { load, loadAll } from 'js-yaml';

import { propsOf } from '../../../kubeadm/law/changes';
import type { Settings } from '../../../kubeadm/law/changes';
import { write } from '../../../lab/files';
import { MASTERS, NODES } from '../../../lab/journey';
import type { Journey } from '../../../lab/journey';

const COMPONENTS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd'];
const MASTER_ROLE = 'node-role.kubernetes.io/control-plane';
const NO_LOAD_BALANCERS = 'node.kubernetes.io/exclude-from-external-load-balancers';

/** A member that has data ignores these flags. */
const isRead = (flag: string) => !flag.startsWith('--initial-cluster');

const byKey = (taints) => taints.toSorted((a, b) => a.key.localeCompare(b.key));

async function readNode(journey: Journey, name: string) {
  const { metadata, spec } = JSON.parse(await journey.kubectl(`get node ${name} -o json`));
  const { kubeletconfig } = JSON.parse(await journey.kubectl(`get --raw /api/v1/nodes/${name}/proxy/configz`));
  const { registerWithTaints = [], ...kubelet } = kubeletconfig;
  return { labels: metadata.labels, taints: byKey(spec.taints ?? []), joinTaints: byKey(registerWithTaints), kubelet };
}

const createdNodes = ({ lab }: Journey) => join(lab.home, 'created-nodes.json');

/** Remembers the nodes of the program without settings, as its creation has left them. */
export async function saveCreatedNodes(journey: Journey): Promise<void> {
  write(createdNodes(journey), JSON.stringify(await Promise.all(NODES.map((name) => readNode(journey, name)))));
}

async function expectNodes(journey: Journey, settings: Settings, workerJoinedWith: Settings): Promise<void> {
  const { kubelet, mastersSchedulable, extraArgs } = propsOf(settings, 'Kubeadm');
  for (const [i, created] of JSON.parse(readFileSync(createdNodes(journey), 'utf8')).entries()) {
    const name = NODES[i];
    const owners = { 'master-1': ['master'], 'worker-0': ['group', 'worker'] }[name] ?? [];
    const options = owners.map((owner) => propsOf(settings, owner));
    const labels = Object.assign(
      created.labels,
      ...options.map((one) => ({ ...one.labels, 'topology.kubernetes.io/zone': one.zone })),
    );
    const ofFlags = extraArgs?.kubelet && { logging: { ...created.kubelet.logging, verbosity: 3 } };
    const taintsOf = (program: Settings) => owners.flatMap((owner) => propsOf(program, owner).taints ?? []);
    const taints = [...created.taints, ...taintsOf(settings)];
    expect({ name, ...(await readNode(journey, name)) }).toEqual({
      name,
      labels: { ...labels, ...(mastersSchedulable && { [NO_LOAD_BALANCERS]: undefined }) },
      taints: byKey(taints.filter(({ key }) => !mastersSchedulable || key !== MASTER_ROLE)),
      // kubeadm gives a worker's kubelet the taints of its join as a flag. Later changes go through the API alone.
      joinTaints: name === 'worker-0' ? byKey(taintsOf(workerJoinedWith)) : [],
      kubelet: Object.assign(created.kubelet, ofFlags, kubelet, ...options.map((one) => one.kubelet)),
    });
  }
}

/** The reference is what kubeadm writes from the configuration that would create the cluster today. */
async function expectControlPlane(journey: Journey, settings: Settings): Promise<void> {
  const [init, wanted] = loadAll(
    readFileSync(join(journey.reader.project, 'kvorum.out/prod/create/init.yaml'), 'utf8'),
  );
  const stored = load(
    await journey.kubectl("-n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}'"),
  );
  const essentials = ({ certSANs, extraArgs, extraVolumes }) => [
    certSANs,
    extraArgs,
    extraVolumes?.map(({ hostPath }) => hostPath),
  ];
  for (const section of ['apiServer', 'controllerManager', 'scheduler']) {
    expect(essentials(stored[section])).toEqual(essentials(wanted[section]));
  }

  expect(stored.etcd.local.extraArgs).toEqual(wanted.etcd.local.extraArgs);

  for (const host of MASTERS.map((name) => journey.lab.host(name))) {
    const { name, address } = host;
    const ofHost = { localAPIEndpoint: { advertiseAddress: address }, nodeRegistration: { name }, patches: undefined };
    const documents = [{ ...init, ...ofHost }, wanted];
    write(join(host.disk, 'root/reference/init.conf'), documents.map((one) => JSON.stringify(one)).join('\n---\n'));
    await host.exec(
      `export KUBEADM_INIT_DRYRUN_DIR=/root/reference
      for phase in 'control-plane all' 'etcd local'; do kubeadm init phase $phase --dry-run --config /root/reference/init.conf || exit; done`,
    );
    const forMetrics = {
      'kube-controller-manager': `--bind-address=${address}`,
      'kube-scheduler': `--bind-address=${address}`,
      etcd: `--listen-metrics-urls=http://127.0.0.1:2381,http://${address}:2381`,
    };
    for (const component of COMPONENTS) {
      const [{ command }] = load(await host.exec(`cat /root/reference/${component}.yaml`)).spec.containers;
      const running = await host.exec(`tr '\\0' '\\n' < /proc/$(pgrep -o -f '^${component} ')/cmdline`);
      const added = ('Kubeadm.exposeMetrics' in settings && forMetrics[component]) || [];
      expect([name, ...running.trim().split('\n')].filter(isRead)).toEqual(
        [name, command, added].flat().filter(isRead),
      );
    }
    const names = await host.exec(
      'openssl s_client -connect 127.0.0.1:6443 < /dev/null 2> /dev/null | openssl x509 -noout -ext subjectAltName',
    );
    expect(names.includes('tunnel.example.org')).toBe('Kubeadm.certSANs' in settings);
    expect(existsSync(join(host.disk, 'etc/kubernetes/webhook/notes.yaml'))).toBe('Kubeadm.files' in settings);
  }
}

async function expectAddOns(journey: Journey, settings: Settings): Promise<void> {
  const { kubeProxy, coreDns, exposeMetrics, extraArgs } = propsOf(settings, 'Kubeadm');
  for (const text of await journey.lab.execOn(NODES, 'curl --silent --fail http://127.0.0.1:10249/configz')) {
    expect([text.includes('10.0.0.0/24'), text.includes('0.0.0.0:10249')]).toEqual([
      Boolean(kubeProxy),
      Boolean(exposeMetrics),
    ]);
  }
  const corefile = await journey.kubectl("-n kube-system get configmap coredns -o 'jsonpath={.data.Corefile}'");
  expect(corefile.match(/(?<=forward \. )\S+/g)).toEqual(coreDns ? ['10.0.0.54', '10.0.0.53'] : ['/etc/resolv.conf']);
  const replicas = await journey.kubectl("-n kube-system get deployment coredns -o 'jsonpath={.spec.replicas}'");
  expect(replicas).toBe(coreDns ? '3' : '2');
  const kubelets = await journey.lab.execOn(NODES, 'pgrep -ax kubelet');
  expect(kubelets.map((line) => line.includes(' --v=3'))).toEqual(NODES.map(() => extraArgs?.kubelet !== undefined));
}

export async function expectProgram(journey: Journey, settings: Settings, workerJoinedWith: Settings): Promise<void> {
  await expectControlPlane(journey, settings);
  await expectNodes(journey, settings, workerJoinedWith);
  await expectAddOns(journey, settings);
  const listeners = await journey.lab.execOn(MASTERS, 'ss -Hltn sport = :8499');
  expect(listeners.map(Boolean)).toEqual(MASTERS.map(() => 'NodeLocalEndpoint.healthPort' in settings));
}
