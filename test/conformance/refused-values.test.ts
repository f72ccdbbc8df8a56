/** etcd, kubeadm and the kubelet refuse the values that the library refuses, and take their neighbours. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { toYaml } from '../../lib/core/yaml';
import { LineJudge } from '../judges/line-judge';
import { run } from '../judges/run';
import { describeConformance, judge } from '../judges/shared';
import { ETCD_FLAGS, KUBELET_SETTINGS, SUBNETS } from '../kubeadm/refused-values';
import { freshFolder } from '../support/folders';

const folder = freshFolder();

describeConformance('etcd', { judges: ['etcd'] }, () => {
  it.each(ETCD_FLAGS)('refuses %j: %s', async (flags, isRefused) => {
    // With flags that it takes, it gets as far as a member that its cluster does not have.
    const own = [
      '--listen-peer-urls=unix://peer:1',
      '--listen-client-urls=unix://client:1',
      '--advertise-client-urls=unix://client:1',
    ];
    const words = [
      ...own,
      '--name=a',
      '--initial-cluster=b=unix://peer:1',
      ...Object.entries(flags).map(([name, value]) => `--${name}=${value}`),
    ];
    const { stderr } = await run(judge('etcd'), words, { cwd: folder() });
    expect(stderr.includes("couldn't find local name")).toBe(!isRefused);
  });
});

describe.each([
  ['kubeadm-1.34', 'v1.34.4'],
  ['kubeadm-1.37', 'v1.37.2'],
] as const)('%s', (kubeadm, kubernetesVersion) => {
  describeConformance('', { judges: [kubeadm] }, () => {
    it.each(SUBNETS)('refuses %j: %s', async (networking, isRefused) => {
      const apiVersion = 'kubeadm.k8s.io/v1beta4';
      const host = {
        localAPIEndpoint: { advertiseAddress: '10.150.0.161' },
        nodeRegistration: { name: 'a', criSocket: `unix://${folder()}/none` },
      };
      const documents = [
        { apiVersion, kind: 'InitConfiguration', ...host },
        { apiVersion, kind: 'ClusterConfiguration', kubernetesVersion, networking },
      ];
      const file = join(folder(), 'kubeadm.yaml');
      writeFileSync(file, documents.map(toYaml).join('---\n'));
      expect((await run(judge(kubeadm), ['config', 'validate', '--config', file])).code !== 0).toBe(isRefused);
    });
  });
});

describeConformance('the kubelet', { judges: ['component-config'] }, () => {
  it('refuses the same settings', async () => {
    const components = new LineJudge('component-config');
    const texts = KUBELET_SETTINGS.map(([fields]) =>
      toYaml({ apiVersion: 'kubelet.config.k8s.io/v1beta1', kind: 'KubeletConfiguration', ...fields }),
    );
    const answers = await components.ask<{ error: string }>(
      texts.map((text) => ({ document: Buffer.from(text).toString('base64') })),
    );
    await components.stop();
    expect(answers.map(({ error }, i) => [KUBELET_SETTINGS[i]![0], error !== ''])).toEqual(KUBELET_SETTINGS);
  });
});
