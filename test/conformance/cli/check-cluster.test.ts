/** `kvorum check --context` on a real API server, as users who may only read. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { loadAll } from 'js-yaml';

import { Kubectl } from '../../../lib/tools/system/kubectl';
import { kvorum } from '../../cli/kvorum';
import {
  d8,
  INSTALL,
  MASTER_NODES,
  moduleConfig,
  PLATFORM,
  put,
  staticInstance,
  stream,
  systemSecret,
} from '../../existing/samples';
import { inNamespaces } from '../../judges/balancer';
import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { kubectl } from '../../judges/kubernetes/kubectl';
import { describeConformance, judge } from '../../judges/shared';
import { freshFolder, textsBelow } from '../../support/folders';
import { crdsOf, schemaNeeds } from '../deckhouse/settings';

const folder = freshFolder();
const apiVersion = 'kubeadm.k8s.io/v1beta4';
const CLUSTER = {
  apiVersion,
  kind: 'ClusterConfiguration',
  kubernetesVersion: 'v1.34.3',
  controlPlaneEndpoint: 'api.example.com:6443',
};
const INIT = {
  apiVersion,
  kind: 'InitConfiguration',
  localAPIEndpoint: { advertiseAddress: '10.7.0.10' },
  nodeRegistration: { name: 'cp-0', criSocket: 'unix:///none' },
};
const WRITE_FILES = `set -e; cd "$2"
"$1" init phase control-plane all --config init.yaml --dry-run
"$1" init phase etcd local --config init.yaml --dry-run
"$1" config print init-defaults --component-configs KubeletConfiguration,KubeProxyConfiguration > defaults.yaml`;

const check = (context: string, ...args: readonly string[]) => kvorum('check', '--context', context, ...args);
const findings = (context: string, ...args: readonly string[]): readonly string[] =>
  JSON.parse(check(context, '--json', ...args).out).map(({ code, file }: any) => `${code} ${file}`);
const configMap = (name: string, key: string, document: object): object => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace: 'kube-system' },
  data: { [key]: stream(document) },
});

describeConformance(
  'kvorum check --context',
  { shared: schemaNeeds, judges: [...apiServerJudges, 'kubeadm-1.34'] },
  () => {
    let server: ApiServer;
    const environment = { ...process.env };
    const apply = async (...objects: readonly object[]): Promise<void> => {
      expect(await kubectl(server.kubeconfig, ['apply', '-f', '-'], stream(...objects))).toMatchObject({
        accepted: true,
      });
    };

    beforeAll(async () => {
      server = await ApiServer.start();
      const config = JSON.parse(readFileSync(server.kubeconfig, 'utf8'));
      for (const [name, apiGroups] of Object.entries({ reader: ['*'], guest: ['deckhouse.io'] })) {
        config.users.push({ name, user: { ...config.users[0].user, as: name } });
        config.contexts.push({ name, context: { cluster: 'judge', user: name } });
        const common = { apiVersion: 'rbac.authorization.k8s.io/v1', metadata: { name } };
        await apply(
          { ...common, kind: 'ClusterRole', rules: [{ apiGroups, resources: ['*'], verbs: ['get', 'list'] }] },
          {
            ...common,
            kind: 'ClusterRoleBinding',
            roleRef: { kind: 'ClusterRole', name },
            subjects: [{ kind: 'User', name }],
          },
        );
      }
      put(server.folder, { contexts: JSON.stringify(config) });
      process.env.KVORUM_KUBECTL = `${judge('kubectl')} --kubeconfig ${join(server.folder, 'contexts')}`;
      process.env.KUBECACHEDIR = join(server.folder, 'kubectl');
      await apply(...MASTER_NODES);
    });
    afterAll(async () => {
      process.env = environment;
      await server.stop();
    });

    it('reads a raw path, or returns why it cannot', () => {
      expect(new Kubectl('reader').getRaw('/api/v1/nodes', 60).text).toContain('cp-0');
      expect(new Kubectl('guest').getRaw('/api/v1/nodes', 60)).toEqual({
        reason: expect.stringContaining('forbidden'),
      });
    });

    it('fails if it may read nothing, and says so', () => {
      const { code, err } = check('guest');
      expect([code, err]).toEqual([
        1,
        expect.stringMatching(/may not read: nodes, ConfigMap kubeadm-config[^]*nothing to check/),
      ]);
    });

    it('finds nothing in what kubeadm writes, and names the object of each later problem', async () => {
      put(folder(), { 'init.yaml': stream(INIT, CLUSTER) });
      const written = join(folder(), 'pods');
      expect(
        await inNamespaces(WRITE_FILES, [judge('kubeadm-1.34'), folder()], { KUBEADM_INIT_DRYRUN_DIR: written }),
      ).toMatchObject({ code: 0 });
      const documents: any[] = Object.values(textsBelow(folder())).flatMap((text) => loadAll(text));
      const ofKind = (kind: string) => documents.filter((one) => one.kind === kind);
      const mirrors = ofKind('Pod').map(({ metadata, spec, ...pod }) => {
        const annotations = { ...metadata.annotations, 'kubernetes.io/config.mirror': 'a' };
        const tolerations = [{ effect: 'NoExecute', operator: 'Exists' }];
        return {
          ...pod,
          metadata: { ...metadata, name: `${metadata.name}-cp-0`, annotations },
          spec: { ...spec, nodeName: 'cp-0', tolerations },
        };
      });
      await apply(
        ...mirrors,
        configMap('kubeadm-config', 'ClusterConfiguration', CLUSTER),
        configMap('kubelet-config', 'kubelet', ofKind('KubeletConfiguration')[0]),
        configMap('kube-proxy', 'config.conf', ofKind('KubeProxyConfiguration')[0]),
      );
      expect(check('reader').err).toContain('Checked 7 documents in the cluster reader: 0 errors, 0 warnings');
      expect(check('reader', written).err).toContain('the cluster reader and 4 files: 0 errors, 0 warnings');

      const scheduler = { extraArgs: [{ name: 'bind-address', value: '0.0.0.0' }] };
      await apply(
        configMap('kubeadm-config', 'ClusterConfiguration', {
          ...CLUSTER,
          scheduler,
          controlPlaneEndpoint: '10.7.0.10',
        }),
      );
      const { err } = check('reader');
      expect(err).toMatch(
        /<reader>\/ConfigMap\/kube-system\/kubeadm-config:.*single master\n.*\| +controlPlaneEndpoint: /,
      );
      expect(err).toMatch(/<reader>\/Pod\/kube-system\/kube-scheduler-cp-0:.*KV6635: --bind-address/);
    }, 300_000);

    describe('with Deckhouse', () => {
      const withPassword = moduleConfig('own', { enabled: true, version: 1, settings: { password: 'hunter22' } });

      beforeAll(async () => {
        await server.loadCrds(crdsOf('v1.76'));
        const withoutCni = PLATFORM.filter(({ metadata }) => metadata.name !== 'cni-cilium');
        await apply(
          ...withoutCni,
          withPassword,
          systemSecret('d8-cluster-configuration', 'cluster-configuration.yaml', stream(INSTALL)),
        );
      });

      it.each(['reader', 'guest'])('finds nothing in the part of a sound cluster that a %s sees', (user) => {
        expect(findings(user)).toEqual([]);
      });

      it('checks files together with the cluster', async () => {
        await apply(
          d8('v1alpha1', 'NodeGroupConfiguration', 'a.sh', { bundles: ['*'], nodeGroups: ['gone'], content: 'true' }),
        );
        put(folder(), {
          'changed.yaml': stream(staticInstance('web-0', '10.7.0.21', 'web')),
          'conflict.yaml': stream(staticInstance('web-1', '10.7.0.11', 'web')),
          'secret.yaml': stream(withPassword),
        });
        expect(findings('reader', folder())).toEqual([
          `KV9006 ${join(folder(), 'secret.yaml')}`,
          'KV3821 <reader>/NodeGroupConfiguration/a.sh',
          'KV3506 <reader>/StaticInstance/cp-1',
        ]);
      });
    });
  },
);
