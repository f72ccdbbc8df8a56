/** Nodes that cannot start Pods, and firewalls that drop their traffic: the cause is named, and no advice makes it worse. */
import type { ClusterShape } from 'kvorum/operations';

import { deckhouseShape, kubeadmShape } from '../../shapes';
import { StoredHosts } from './stored-hosts';

const [KUBEADM, DECKHOUSE] = [kubeadmShape(1), deckhouseShape(1)];
const AT = '10.0.0.1';
const DELETES_PODS = /delete pods? |rollout restart|restore-addon\.sh|--manifest |renew-certificates\.sh/;
const REFUSED = 'dial tcp 10.0.0.9:5000: connect: connection refused';

let world: StoredHosts;
afterEach(() => world.end());

const list = (kind: string, ...lines: readonly string[]): void => world.keep(`list-${kind}`, `${lines.join('\n')}\n`);

function pullError(image: string, cause = REFUSED): string {
  const steps = ['pull image', 'pull and unpack image', 'resolve reference'].map(
    (step) => `failed to ${step} \\"${image}\\": `,
  );
  return `${steps.join('')}failed to do request: Head \\"http://10.0.0.9:5000/v2/pause/manifests/3.10?ns=registry.k8s.io\\": ${cause}`;
}

function failSandbox(error: string): void {
  const line = `E1227 1 a.go:1] "CreatePodSandbox for pod failed" err="rpc error: code = Unknown desc = ${error}" pod="shop/web"\n`;
  world.write(AT, 'journal-kubelet', line + line);
  list('pending', 'pending shop/web');
}

const PAUSE = 'registry.k8s.io/pause:3.10';
const losePauseImage = (): void =>
  failSandbox(
    `failed to start sandbox \\"${'a'.repeat(64)}\\": failed to get sandbox image \\"${PAUSE}\\": ${pullError(PAUSE)}`,
  );

async function findingsOf(shape: ClusterShape, ...changes: readonly (() => void)[]): Promise<readonly string[]> {
  world = new StoredHosts(shape);
  for (const change of changes) change();
  const { stdout, stderr } = await world.look();
  expect(stderr).toBe('');
  return stdout.match(/^! .*/gm) ?? [];
}

describe('a failed pull', () => {
  test('is named with its image, registry and reason, before its symptoms', async () => {
    const findings = await findingsOf(KUBEADM, losePauseImage, () => {
      list(
        'daemonsets',
        'daemon-set kube-flannel flannel 1 0 ,app=flannel',
        'daemon-set kube-system kube-proxy 1 1 ,k8s-app=kube-proxy',
      );
      world.write(AT, 'iptables', '*filter\n[5:300] -A OUTPUT -p tcp --dport 5000 -j REJECT\n');
    });
    expect(findings).toEqual([
      expect.stringMatching(
        `^! master-1: it cannot pull the image ${PAUSE} from 10.0.0.9:5000, .*: ${REFUSED}\\. .*iptables -D OUTPUT`,
      ),
      expect.stringContaining('the DaemonSet kube-flannel/flannel has ready Pods on 0 of 1'),
    ]);
    expect(findings.join()).not.toMatch(DELETES_PODS);
  });

  test('is over once its Pod has started', async () => {
    expect(await findingsOf(KUBEADM, losePauseImage, () => world.remove('list-pending'))).toEqual([]);
  });

  const failContainer = (pod: string) => (): void => {
    const error = `failed to \\"StartContainer\\" for \\"a\\" with ErrImagePull: \\"${pullError('registry.k8s.io/typo:1', 'not found')}\\"`;
    world.write(
      AT,
      'journal-kubelet',
      `E1227 1 a.go:1] "Error syncing pod, skipping" err="${error}" pod="${pod}" podUID="1"\n`,
    );
    list('pending', `pending ${pod}`);
  };

  test('of an add-on may be repaired by restoring it', async () => {
    expect(await findingsOf(KUBEADM, failContainer('kube-system/kube-proxy-abcde'))).toEqual([
      expect.stringMatching(
        /cannot pull the image registry.k8s.io\/typo:1 .*not found.*restore-addon.sh --addon kube-proxy/,
      ),
    ]);
  });

  test('of an app is not a problem of the cluster', async () => {
    expect(await findingsOf(KUBEADM, failContainer('shop/web'))).toEqual([]);
  });
});

test('a long error keeps its start and its cause', async () => {
  const [finding] = await findingsOf(KUBEADM, () =>
    failSandbox(`first words: ${'failed to do it: '.repeat(100)}the cause`),
  );
  expect(finding).toMatch(/shop\/web: first words: .{200,300} \[\.\.\.\] .{200,300}: the cause\. /);
  expect(finding).not.toMatch(DELETES_PODS);
});

describe('advice that deletes running Pods', () => {
  const answer = (line: string) => (): void => world.answer(AT, line);
  const taint = 'node.kubernetes.io/network-unavailable=:NoSchedule ';

  describe.each<readonly [string, ClusterShape, () => void]>([
    ["flannel's missing file", KUBEADM, answer('flannel-lacks /run/flannel/subnet.env')],
    ['an unavailable network', KUBEADM, () => world.showNodes([{ name: 'master-1', taints: taint }])],
    ['an add-on without rights', KUBEADM, () => list('rights', 'denied kube-proxy proxy watch services')],
    ['a DNS Pod that is not ready', KUBEADM, () => list('pods', 'dns-pod a master-1 10.244.0.2 False')],
    ['a lease that nobody renews', KUBEADM, () => list('leases', 'lease kube-controller-manager master-1_a now')],
    ['a certificate that expires', KUBEADM, answer('days 9')],
    ['an add-on of Deckhouse', DECKHOUSE, () => list('rights', 'denied kube-proxy proxy watch services')],
    ['a key of Deckhouse', DECKHOUSE, () => list('keys', `sa.key ${btoa('delivered')}`)],
  ])('for %s', (_, shape, problem) => {
    test('is given', async () => {
      expect((await findingsOf(shape, problem)).join()).toMatch(DELETES_PODS);
    });

    test('is withheld if the node could not start them again', async () => {
      const error = 'failed to create containerd task: OCI runtime create failed';
      expect((await findingsOf(shape, problem, () => failSandbox(error))).join()).not.toMatch(DELETES_PODS);
    });
  });

  test('is withheld if the API would reject their replacements', async () => {
    const findings = await findingsOf(KUBEADM, answer('flannel-lacks /run/flannel/subnet.env'), () => {
      list('rights', 'denied kube-proxy proxy watch services');
      list('workloads', 'kube-proxy|kube-system|kube-proxy|kube-proxy|{}|{}');
      world.keep('fails-replacement', 'pods "kube-system.kube-proxy" is forbidden: exceeded quota: small\n');
    });
    expect(findings.filter((finding) => finding.includes('the API rejects new ones'))).toHaveLength(2);
    expect(findings.join()).not.toMatch(DELETES_PODS);
  });

  test("is given for Pods with the host's network, if only the Pod network has failed", async () => {
    const error = 'failed to setup network for sandbox: open /run/flannel/subnet.env: no such file or directory';
    expect(
      await findingsOf(KUBEADM, answer('flannel-lacks /run/flannel/subnet.env'), () => failSandbox(error)),
    ).toEqual([expect.stringMatching(/subnet.env is missing.*kubectl delete pods/)]);
  });

  test('is given for a DaemonSet that is missing, and so has none', async () => {
    const findings = await findingsOf(KUBEADM, losePauseImage, () =>
      list('daemonsets', 'daemon-set kube-flannel flannel 1 1'),
    );
    expect(findings[1]).toMatch(/kube-proxy is missing.*restore-addon.sh/);
  });
});

describe('a firewall with the policy drop', () => {
  const TABLE =
    'table inet filter {\n\tchain forward {\n\t\ttype filter hook forward priority filter; policy drop;\n\t}\n}\n';
  const drop =
    (...answers: readonly string[]) =>
    (): void => {
      world.write(AT, 'nftables', TABLE);
      world.answer(AT, 'pod-network 10.244.0.0/16', ...answers);
    };
  const useCalico = (): void => list('daemonsets', 'daemon-set kube-system calico-node 1 1');

  test('is named, and no Pod is restarted for it', async () => {
    const findings = await findingsOf(KUBEADM, drop('pod-dns fails'));
    expect(findings).toEqual([
      expect.stringMatching(
        /the chain forward of the nftables table inet filter has the policy drop.*ip daddr 10.244.0.0\/16 accept'$/,
      ),
    ]);
  });

  test('is not named if a Pod gets through', async () => {
    expect(await findingsOf(KUBEADM, drop('pod-dns-works yes'))).toEqual([]);
  });

  test('with another Pod network, it is named only if a Pod does not get through', async () => {
    expect(await findingsOf(KUBEADM, useCalico, drop())).toEqual([]);
    world.end();
    expect(await findingsOf(KUBEADM, useCalico, drop('pod-dns fails'))).toEqual([
      expect.stringContaining('the chain forward'),
    ]);
  });
});

describe('a kubelet.conf without its certificate', () => {
  const writeKubeconfig = (): void => world.write(AT, 'etc/kubernetes/kubelet.conf', 'current-context: own\n');

  test('is damaged on a node', async () => {
    expect((await findingsOf(KUBEADM, writeKubeconfig, trustCa)).join()).toContain(
      'kubelet.conf or its key is missing or damaged',
    );
  });

  test('is not, while the host joins; missing rights and the error of the kubelet are named', async () => {
    const findings = await findingsOf(KUBEADM, writeKubeconfig, trustCa, () => {
      world.write(AT, 'etc/kubernetes/bootstrap-kubelet.conf');
      world.showNodes([{ name: 'other', isMaster: false }]);
      list('rights', 'denied bootstrap system:bootstrap:kvorum create certificatesigningrequests');
      const errors = ['cannot create certificate signing request: forbidden', 'system:anonymous cannot create nodes'];
      world.write(
        AT,
        'journal-kubelet',
        errors.map((error) => `E1 1 a.go:1] "Unable to register node" err="${error}"\n`).join(''),
      );
    });
    expect(findings.slice(0, 2)).toEqual([
      expect.stringContaining('no node can join'),
      expect.stringContaining('it is not registered as a node: cannot create certificate signing request'),
    ]);
    expect(findings.join()).not.toContain('kubelet.conf');
  });

  function trustCa(): void {
    world.write(AT, 'etc/kubernetes/pki/ca.crt', '-----BEGIN CERTIFICATE-----\nends 2099-01-01\n');
  }
});
