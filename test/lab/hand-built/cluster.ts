/** A cluster that its owner has built with plain kubeadm, and then edited by hand. It uses nothing of the library. */
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { must, until } from '../../judges/run';
import { write } from '../files';
import type { Host } from '../host';
import { CURL_IMAGE } from '../images';
import { HALF_AN_HOUR } from '../lab';
import type { Lab } from '../lab';
import { MASTERS, NUMBERS, VIRTUAL_IP } from '../journey';
import { DOWNLOADS } from '../releases';
import type { LabRelease } from '../releases';

const ENDPOINT = `${VIRTUAL_IP}:6443`;
const VIP_SCRIPT = '/etc/virtual-ip/run.sh';
const VIP_POD = '/etc/kubernetes/manifests/virtual-ip.yaml';
const KEYS = '/etc/kubernetes/keys/encryption.yaml';
/** The files that the owner has put on each master. */
export const OWNER_FILES = [KEYS, VIP_POD, VIP_SCRIPT];

const sourceOf = (name: string): string => readFileSync(join(__dirname, name), 'utf8');
const exec = (host: Host, command: string) => must('sh', host.consoleArguments(command), { limit: HALF_AN_HOUR });

async function runScript(host: Host, name: string, ...args: readonly (string | number)[]): Promise<void> {
  write(join(host.disk, 'root', name), sourceOf(name));
  await exec(host, `bash /root/${name} ${args.join(' ')}`);
}

/** Installs binaries of a release on a host, in the place of their packages. */
export async function installBinaries(lab: Lab, name: string, release: LabRelease, binaries: readonly string[]) {
  for (const binary of binaries) {
    const url = `${lab.servers.releaseMirror}/v${release}/bin/linux/amd64/${binary}`;
    await exec(lab.host(name), `cd /usr/bin && curl -fsS -o .new ${url} && chmod 755 .new && mv .new ${binary}`);
  }
}

/** Gives a stock host what `kubeadm join` needs. */
export async function prepareHost(lab: Lab, name: string, release: LabRelease): Promise<void> {
  const host = lab.host(name);
  await installBinaries(lab, name, release, DOWNLOADS);
  const pause = `$(kubeadm config images list --kubernetes-version ${release} | grep pause)`;
  await runScript(host, 'prepare-host.sh', host.address, lab.network.gateway, pause, ...Object.values(NUMBERS));
}

/** Builds three masters and a worker on stock hosts, and returns the administrator's kubeconfig. */
export async function buildByHand(lab: Lab, release: LabRelease): Promise<string> {
  await Promise.all([...MASTERS, 'worker-0'].map((name) => prepareHost(lab, name, release)));
  const masters = MASTERS.map((name) => lab.host(name));
  const [first, ...others] = masters;
  const token = `${randomBytes(3).toString('hex')}.${randomBytes(8).toString('hex')}`;
  const certificateKey = randomBytes(32).toString('hex');

  addVirtualIp(first);
  await kubeadm(
    first,
    'init --upload-certs',
    { kind: 'InitConfiguration', bootstrapTokens: [{ token }], certificateKey },
    {
      kind: 'ClusterConfiguration',
      kubernetesVersion: `v${release}`,
      controlPlaneEndpoint: ENDPOINT,
      networking: { podSubnet: '10.244.0.0/16' },
    },
  );
  const discovery = { bootstrapToken: { apiServerEndpoint: ENDPOINT, token, unsafeSkipCAVerification: true } };
  for (const host of others) {
    await kubeadm(host, 'join', { kind: 'JoinConfiguration', discovery, controlPlane: { certificateKey } });
    addVirtualIp(host);
  }
  await kubeadm(lab.host('worker-0'), 'join', { kind: 'JoinConfiguration', discovery });

  const keys = encryptionConfiguration();
  for (const host of masters) write(join(host.disk, KEYS), keys, 0o600);
  await Promise.all(masters.map((host) => runScript(host, 'edit-master.sh')));
  const countEdited = `kubectl -n kube-system get pods -l tier=control-plane -o yaml --request-timeout 10s |
    grep -cE 'quota-backend|node-port-range|bind-address=0' || true`;
  await until('the API shows the edited Pods', async () => Number(await first.exec(countEdited)) === 9, 600_000);
  return first.exec('cat /etc/kubernetes/admin.conf');
}

async function kubeadm(host: Host, command: string, ofHost: object, ...others: readonly object[]): Promise<void> {
  const kubeletExtraArgs = [
    { name: 'node-ip', value: host.address },
    { name: 'max-pods', value: '90' },
  ];
  const documents = [{ ...ofHost, nodeRegistration: { kubeletExtraArgs } }, ...others];
  const texts = documents.map((one) => `---\n${JSON.stringify({ apiVersion: 'kubeadm.k8s.io/v1beta4', ...one })}\n`);
  write(join(host.disk, 'root/kubeadm.yaml'), texts.join(''), 0o600);
  await exec(host, `kubeadm ${command} --config /root/kubeadm.yaml`);
}

/** Like kube-vip, the Pod mounts admin.conf without a type: the runtime creates a folder there if the file is missing. */
function addVirtualIp({ disk }: Host): void {
  const mounts = Object.entries({ script: VIP_SCRIPT, kubeconfig: '/etc/kubernetes/admin.conf' });
  const container = {
    name: 'virtual-ip',
    image: CURL_IMAGE,
    command: [VIP_SCRIPT, VIRTUAL_IP],
    securityContext: { runAsUser: 0, capabilities: { add: ['NET_ADMIN', 'NET_RAW'] } },
    volumeMounts: mounts.map(([name, mountPath]) => ({ name, mountPath })),
  };
  const volumes = mounts.map(([name, path]) => ({ name, hostPath: { path } }));
  const spec = { hostNetwork: true, containers: [container], volumes };
  const metadata = { name: 'virtual-ip', namespace: 'kube-system' };
  write(join(disk, VIP_SCRIPT), sourceOf('virtual-ip.sh'), 0o750);
  write(join(disk, VIP_POD), JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata, spec }));
}

function encryptionConfiguration(): string {
  const keys = [{ name: 'first', secret: randomBytes(32).toString('base64') }];
  const resources = [{ resources: ['secrets'], providers: [{ secretbox: { keys } }, { identity: {} }] }];
  return JSON.stringify({ apiVersion: 'apiserver.config.k8s.io/v1', kind: 'EncryptionConfiguration', resources });
}
