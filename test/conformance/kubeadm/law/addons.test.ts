/** Changes of kube-proxy and CoreDNS on a stub host. kubeadm is real, and so is the kubectl that patches the ConfigMaps. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { load, loadAll } from 'js-yaml';

import { toYaml } from '../../../../lib/core/output/yaml';
import { must } from '../../../judges/run';
import { describeConformance, judge, skipWithout } from '../../../judges/shared';
import type { Settings } from '../../../kubeadm/law/changes';
import { useProject } from '../../../kubeadm/law/project';
import type { Output } from '../../../kubeadm/law/project';
import { onlySteps } from '../../../runbooks/scripts/only-steps';
import { StubHosts } from '../../../runbooks/scripts/stub-hosts';

skipWithout({ root: true });

const PROXY = { mode: 'nftables', conntrack: { maxPerCore: 65536 }, nodePortAddresses: ['10.0.0.0/24'] };
const DNS = { stubDomains: { 'corp.example.org': ['10.0.0.53'] }, upstreamServers: ['10.0.0.2'], replicas: 3 };
const SETTINGS = { 'Kubeadm.kubeProxy': PROXY, 'Kubeadm.coreDns': DNS };

/** The answers of a cluster in which worker-1 is down, and no Pod of kube-proxy starts with the feature gate `Unknown`. */
const KUBECTL = `local_patch() { KUBECONFIG=/dev/null "$REAL" patch --local --type=merge "$@"; }
  [[ $* =~ kube-proxy ]] && addon=kube-proxy || addon=coredns
  case $* in
    'patch --local '*) local_patch "\${@:3}" ;;
    *'get configmap kubeadm-config'*) cat "$LAB/stored" ;;
    *'get configmap '*) local_patch --patch={} --filename="$LAB/$addon.yaml" -o "\${@: -1}" ;;
    *'patch configmap '*) text=$(local_patch "\${@: -1}" --filename="$LAB/$addon.yaml" -o yaml) && echo "$text" > "$LAB/$addon.yaml" ;;
    *'get deployment coredns'*) cat "$LAB/replicas" ;;
    *'scale deployment coredns'*) echo -n "\${6#*=}" > "$LAB/replicas" ;;
    'get nodes '*) echo ' master-0=True  worker-0=True  worker-1=Unknown ' ;;
    *'get pods '*) [[ $* =~ nodeName=([a-z0-9-]+) ]]; grep "^$addon.*,\${BASH_REMATCH[1]}" "$LAB/pods" ;;
    *'logs '*) ;;
    *'delete pod '*) echo "deletes \${5%%+*}" >> "$LAB/changes"
      sed -i "s/^$5,\\([^,]*\\),.*/$5+,\\1,True,$(grep -c 'Unknown: true' "$LAB/$addon.yaml"),/" "$LAB/pods" ;;
    *) unknown_command "$@" ;;
  esac`;

describeConformance('the add-ons and the program', { judges: ['kubeadm-1.34', 'kubectl'] }, () => {
  const synth = useProject();
  let world: StubHosts;

  const configMap = (name: string) => load(world.find(`${name}.yaml`));
  const state = () => ({
    proxy: load(configMap('kube-proxy').data['config.conf']),
    corefile: configMap('coredns').data.Corefile,
    replicas: world.find('replicas'),
  });

  /** The ConfigMap that kubeadm writes when it creates the cluster of an output. */
  async function createdConfigMap({ folder }: Output, addon: string) {
    const documents = loadAll(readFileSync(join(folder, 'create/init.yaml'), 'utf8'));
    world.keep('init.yaml', documents.map((one) => toYaml({ ...one, patches: undefined })).join('---\n'));
    const words = ['init', 'phase', 'addon', addon, '--print-manifest', `--config=${world.path('init.yaml')}`];
    return loadAll(await must(judge('kubeadm-1.34'), words)).find((one) => one?.kind === 'ConfigMap');
  }

  function reconfigure(settings: Settings, lock = synth({})) {
    world.keep('changes', '');
    const script = synth(settings, lock).read('runbooks/reconfigure-control-plane.sh');
    return world.run(onlySteps(script, /^(?:kube-proxy|coredns)/), ['--file-1', world.path('stored')]);
  }

  beforeEach(async () => {
    world = new StubHosts([{ name: 'master-0', address: '10.0.0.10' }]);
    world.keep('programs/ssh', readFileSync(join(__dirname, 'mounting-ssh.sh')));
    world.override('kubeadm', `'init phase addon '*' --print-manifest '*) exec ${judge('kubeadm-1.34')} "$@" ;;`);
    world.override(
      'kubectl',
      `'patch --local '* | *kubeadm-config* | *kube-proxy* | *coredns* | *kube-dns* | 'get nodes -o jsonpath={range .items[*]} '*)
        REAL=${judge('kubectl')}; ${KUBECTL} ;;`,
    );
    world.keep('stored', toYaml(loadAll(synth({}).read('create/init.yaml'))[1]));
    world.keep('replicas', '2');
    const pods = [
      'kube-proxy-a,master-0',
      'kube-proxy-b,worker-1',
      'kube-proxy-c,worker-0',
      'coredns-a,master-0',
      'coredns-b,worker-0',
    ];
    world.keep('pods', pods.map((pod) => `${pod},True,0,\n`).join(''));
    for (const name of ['kube-proxy', 'coredns'])
      world.keep(`${name}.yaml`, toYaml(await createdConfigMap(synth({}), name)));
  });
  afterEach(() => world.end());

  test('a change gives kube-proxy what a new cluster has, skips the node that is down, and is reverted without a lock that has it', async () => {
    const before = state();
    expect(await reconfigure(SETTINGS)).toMatchObject({ code: 0 });
    expect(world.changes).toEqual(
      ['kube-proxy-a', 'kube-proxy-c', 'coredns-a', 'coredns-b'].map((pod) => `deletes ${pod}`),
    );
    expect(state()).toEqual({
      proxy: load((await createdConfigMap(synth(SETTINGS), 'kube-proxy')).data['config.conf']),
      corefile: expect.stringMatching(/forward \. 10\.0\.0\.2 \{[^]*^corp\.example\.org:53/m),
      replicas: '3',
    });
    expect(await reconfigure(SETTINGS)).toMatchObject({ code: 0 });
    expect(world.changes).toEqual(['']);
    expect(await reconfigure({})).toMatchObject({ code: 0 });
    expect([state(), world.find('coredns.yaml')]).toEqual([before, expect.not.stringContaining('kvorum.io')]);
  });

  test("the operator's edits of other fields stay", async () => {
    world.keep('kube-proxy.yaml', world.find('kube-proxy.yaml').replace('strictARP: false', 'strictARP: true'));
    world.keep('coredns.yaml', world.find('coredns.yaml').replace('loadbalance', 'log'));
    world.keep('replicas', '5');
    expect(await reconfigure({ ...SETTINGS, 'Kubeadm.coreDns': { upstreamServers: ['10.0.0.2'] } })).toMatchObject({
      code: 0,
    });
    expect(state()).toMatchObject({
      proxy: { ...PROXY, ipvs: { strictARP: true } },
      corefile: expect.stringMatching(/10\.0\.0\.2[^]* log\n/),
      replicas: '5',
    });
  });

  test('settings with which the first Pod exits are rolled back, and reach no other', async () => {
    const before = state();
    const { code, stdout, stderr } = await reconfigure({
      ...SETTINGS,
      'Kubeadm.kubeProxy': { featureGates: { Unknown: true } },
    });
    expect([code, stdout + stderr]).toEqual([20, expect.stringContaining('They were rolled back')]);
    expect([state(), world.changes]).toEqual([before, ['deletes kube-proxy-a', 'deletes kube-proxy-a']]);
  });
});
