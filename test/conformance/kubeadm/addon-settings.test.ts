/** kube-proxy, CoreDNS and each kubeadm take what the settings of the add-ons and `exposeMetrics` make. */
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { Resolver } from 'node:dns/promises';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { load, loadAll } from 'js-yaml';

import { editDnsManifest } from '../../../lib/kubeadm/runbooks/settings/addons';
import { WRITE_METRICS_PATCHES } from '../../../lib/kubeadm/runbooks/settings/metrics';
import { LineJudge } from '../../judges/line-judge';
import { freePorts } from '../../judges/loopback';
import { must, until } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { KUBE_PROXY_SETTINGS } from '../../kubeadm/addon-values';
import { freshFolder } from '../../support/folders';

const folder = freshFolder();
const ADDRESS = '10.0.0.11';

function writeConfiguration(minor: number, patches?: object): string {
  const apiVersion = 'kubeadm.k8s.io/v1beta4';
  const documents = [
    { apiVersion, kind: 'ClusterConfiguration', kubernetesVersion: `v1.${minor}.0` },
    {
      ...{ apiVersion, kind: 'InitConfiguration', localAPIEndpoint: { advertiseAddress: ADDRESS } },
      ...{ nodeRegistration: { criSocket: 'unix:///run/none.sock' }, patches },
    },
  ];
  const file = join(folder(), 'kubeadm.conf');
  writeFileSync(file, documents.map((one) => JSON.stringify(one)).join('\n---\n'));
  return `--config=${file}`;
}

describeConformance('kube-proxy', { judges: ['component-config'] }, () => {
  it('rejects the fields that the library rejects', async () => {
    const components = new LineJudge('component-config');
    const head = { apiVersion: 'kubeproxy.config.k8s.io/v1alpha1', kind: 'KubeProxyConfiguration', mode: 'iptables' };
    const answers = await components.ask<{ error: string }>(
      KUBE_PROXY_SETTINGS.map(([fields]) => ({ document: btoa(JSON.stringify({ ...head, ...fields })) })),
    );
    await components.stop();
    expect(KUBE_PROXY_SETTINGS.map(([fields], i) => [fields, answers[i].error !== ''])).toEqual(KUBE_PROXY_SETTINGS);
  });
});

describe.each([33, 34, 35, 36, 37] as const)('kubeadm 1.%d', (minor) => {
  const kubeadm = `kubeadm-1.${minor}` as const;
  describeConformance('', { judges: [kubeadm] }, () => {
    it("binds the controllers and their probes to the master's address", async () => {
      await must('sh', ['-c', `address=${ADDRESS}\n${WRITE_METRICS_PATCHES}\nwrite_metrics_patches ${folder()}`]);
      const output = join(folder(), 'manifests');
      const env = { ...process.env, KUBEADM_INIT_DRYRUN_DIR: output };
      await must('mkdir', [output]);
      for (const phase of ['control-plane all', 'etcd local']) {
        await must(
          judge(kubeadm),
          ['init', 'phase', ...phase.split(' '), '--dry-run', writeConfiguration(minor, { directory: folder() })],
          {
            env,
          },
        );
      }
      const containerOf = (name: string) => load(readFileSync(join(output, `${name}.yaml`), 'utf8')).spec.containers[0];
      for (const container of ['kube-controller-manager', 'kube-scheduler'].map(containerOf)) {
        const probes = Object.keys(container).filter((key) => key.endsWith('Probe'));
        expect(new Set(probes.map((key) => container[key].httpGet.host))).toEqual(new Set([ADDRESS]));
        expect(container.command.at(-1)).toBe(`--bind-address=${ADDRESS}`);
      }
      const { command, livenessProbe } = containerOf('etcd');
      expect(command.at(-1)).toBe(
        `--listen-metrics-urls=http://${livenessProbe.httpGet.host}:2381,http://${ADDRESS}:2381`,
      );
    });
  });
});

describeConformance('CoreDNS', { judges: ['coredns', 'kubeadm-1.34'] }, () => {
  const servers: ChildProcess[] = [];
  afterEach(() => servers.splice(0).forEach((server) => server.kill('SIGKILL')));

  function serve(name: string, corefile: string): void {
    writeFileSync(join(folder(), name), corefile);
    servers.push(spawn(judge('coredns'), ['-conf', join(folder(), name)], { stdio: 'ignore' }));
  }

  it("asks a stub domain's servers for its names, and the upstream servers for the others", async () => {
    const [own, stub, upstream] = await freePorts(3);
    const printed = ['init', 'phase', 'addon', 'coredns', '--print-manifest', writeConfiguration(34)];
    writeFileSync(join(folder(), 'all'), await must(judge('kubeadm-1.34'), printed));
    const settings = {
      stubDomains: { 'corp.test': [`127.0.0.1:${stub}`] },
      upstreamServers: [`127.0.0.1:${upstream}`],
      replicas: 3,
    };
    await must('sh', ['-ec', `new=${folder()} addon=coredns\n${editDnsManifest(settings)}`]);
    const [deployment, configMap] = loadAll(readFileSync(join(folder(), 'all'), 'utf8')).filter(Boolean);
    expect(deployment.spec.replicas).toBe(3);

    const answering = (port: number, address: string) =>
      `.:${port} {\n bind 127.0.0.1\n hosts {\n  ${address} git.corp.test www.other.test\n }\n}\n`;
    serve('stub', answering(stub, '192.0.2.1'));
    serve('upstream', answering(upstream, '192.0.2.2'));
    // These plugins need a cluster or fixed ports, and this CoreDNS is older than `disable`.
    const withoutCluster = configMap.data.Corefile.replace(
      /^ *(?:kubernetes|health) .*\n[^}]*\}\n|^ *(?:ready|prometheus|disable|loop)\b.*\n/gm,
      '',
    );
    serve('own', withoutCluster.replaceAll(':53 {', `:${own} {\n    bind 127.0.0.1`));
    const resolver = new Resolver({ timeout: 1000, tries: 1 });
    const ask = (port: number) => {
      resolver.setServers([`127.0.0.1:${port}`]);
      return Promise.allSettled(['git.corp.test', 'www.other.test'].map((name) => resolver.resolve4(name)));
    };
    for (const port of [stub, upstream, own]) {
      await until('CoreDNS answers', async () => (await ask(port)).every(({ status }) => status === 'fulfilled'));
    }
    expect((await ask(own)).map(({ value }) => value)).toEqual([['192.0.2.1'], ['192.0.2.2']]);
  });
});
