/** etcd, kubeadm, the API server and the kubelet refuse the values that the library refuses, and take their neighbours. */
import { generateKeyPairSync } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { toYaml } from '../../../lib/core/output/yaml';
import { ETCD_FLAG_NAMES } from '../../../lib/kubeadm/facts/etcd-flag-names';
import { CI_RELEASE, RELEASES } from '../../judges/kubernetes/releases';
import { LineJudge } from '../../judges/line-judge';
import { freePorts } from '../../judges/loopback';
import { run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { API_SERVER_FLAGS, ETCD_FLAGS, KUBELET_SETTINGS, SUBNETS } from '../../kubeadm/refused-values';
import { freshFolder } from '../../support/folders';

const folder = freshFolder();

describeConformance('etcd', { judges: ['etcd'] }, () => {
  it.each(ETCD_FLAGS)('rejects %j: %s', async (flags, isRefused) => {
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
  ['etcd-3.5', 5],
  ['etcd', 6],
  ['etcd-3.7', 7],
] as const)('%s', (etcd, minor) => {
  describeConformance('', { judges: [etcd] }, () => {
    const flags = [...ETCD_FLAG_NAMES];
    const own = flags.filter(([, { since, until }]) => since <= minor && minor <= until);

    it('lists no flag that is unknown to the library', async () => {
      const { stdout, stderr } = await run(judge(etcd), ['--help']);
      const shown = [...`${stdout}${stderr}`.matchAll(/^ +--([a-z0-9-]+)/gm)].map(([, name]) => name!);
      expect(shown.length).toBeGreaterThan(90);
      const unknown = shown.filter((name) => !own.some(([known]) => known === name));
      // Its help has outlived some flags.
      for (const name of unknown) expect(await answerTo(name)).toContain(`not defined: -${name}\n`);
    });

    it('has the flags of its version, and no others', async () => {
      const found = [];
      for (const [name] of flags) {
        const answer = await answerTo(name);
        if (!answer.includes(`not defined: -${name}\n`)) found.push([name, answer.includes('invalid boolean')]);
      }
      expect(found).toEqual(own.map(([name, { isSwitch }]) => [name, isSwitch]));
    });

    /** The second flag ends it before it starts. */
    async function answerTo(name: string): Promise<string> {
      return (await run(judge(etcd), [`--${name}=?`, '--no-such-flag'], { cwd: folder() })).stderr;
    }
  });
});

describe.each([
  ['kubeadm-1.34', `v${CI_RELEASE}`],
  ['kubeadm-1.37', `v${RELEASES[37]}`],
] as const)('%s', (kubeadm, kubernetesVersion) => {
  describeConformance('', { judges: [kubeadm] }, () => {
    it.each(SUBNETS)('rejects %j: %s', async (networking, isRefused) => {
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

describeConformance('the API server', { judges: ['kube-apiserver'] }, () => {
  it.each(API_SERVER_FLAGS.filter(([, refusal]) => refusal !== undefined))('exits with %j', async (flags, refusal) => {
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    writeFileSync(join(folder(), 'sa.key'), privateKey.export({ type: 'sec1', format: 'pem' }));
    const own = {
      ...{ 'etcd-servers': 'unix://none:1', 'cert-dir': folder(), 'advertise-address': '10.150.0.161' },
      ...{ 'bind-address': '127.0.0.1', 'secure-port': (await freePorts(1))[0], 'service-account-issuer': 'lab' },
      ...{ 'service-account-key-file': 'sa.key', 'service-account-signing-key-file': 'sa.key' },
    };
    const words = Object.entries({ ...own, ...flags }).map(([name, value]) => `--${name}=${value}`);
    const { stderr } = await run(judge('kube-apiserver'), words, { cwd: folder() });
    expect(stderr).toMatch(new RegExp(`"command failed".*${refusal}`));
  });
});

describeConformance('the kubelet', { judges: ['component-config'] }, () => {
  it('rejects the same settings', async () => {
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
