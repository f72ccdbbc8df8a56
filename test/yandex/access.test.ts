import { ClusterApp, Findings } from 'kvorum';
import { SecurityRuleTarget, YandexCloud } from 'kvorum/yandex';
import type { SecurityRule, YandexCloudProps } from 'kvorum/yandex';

import { kubeadm, lab } from '../kubeadm/clusters';
import { cloudCluster, IN_YANDEX_CLOUD } from '../machine/cloud-clusters';
import { codesOf } from '../support/errors';
import { backend, PROPS } from './cloud-cluster';

function filesOf(define: (app: ClusterApp) => unknown): Readonly<Record<string, string>> {
  const app = ClusterApp.forTesting();
  define(app);
  return Object.fromEntries(app.render().map(({ path, text }) => [path, text]));
}

const withIgnition = (change: Partial<YandexCloudProps> = {}, runbooks = true) =>
  filesOf((app) => {
    Findings.of(app).acknowledge('KV7124', 'the configs are erased');
    lab(app, kubeadm(), { infrastructure: new YandexCloud({ ...PROPS, backend, ...change }), runbooks });
  });
const withDebian = (change: Partial<YandexCloudProps> = {}) =>
  filesOf((app) => cloudCluster(app, new YandexCloud({ ...IN_YANDEX_CLOUD, ...change }), {}, { runbooks: false }));

describe('the error about SSH', () => {
  const isRejected = (render: () => unknown): boolean => codesOf(render).includes('KV7125');

  it('is given if runbooks or an installer need SSH, and nothing allows it', () => {
    const closed = { sshClients: undefined };
    expect([() => withIgnition(closed), () => withIgnition(closed, false)].map(isRejected)).toEqual([true, false]);
    expect([() => withDebian({ sshClients: [] }), () => withDebian()].map(isRejected)).toEqual([true, false]);
  });

  it.each<readonly [Partial<SecurityRule>, boolean]>([
    [{ ports: [20, 25] }, false],
    [{ protocol: 'ANY', from: SecurityRuleTarget.group('bastion') }, false],
    [{ ports: 2222 }, true],
    [{ protocol: 'UDP', ports: 22 }, true],
  ])('with the rule %j: %s', (rule, isGiven) => {
    const allow = [{ name: 'own', from: SecurityRuleTarget.networks('10.0.0.0/8'), protocol: 'TCP', ...rule } as const];
    expect(isRejected(() => withDebian({ sshClients: undefined, masters: { ...PROPS.masters, allow } }))).toBe(isGiven);
  });
});

it('keys in the metadata get a finding, a step and a note, but only with Ignition', () => {
  const mentions = (files: Readonly<Record<string, string>>) => [
    files['report.json']!.includes('KV7124'),
    files['report.json']!.includes('"--erase-configs"'),
    files['lab/BOOT.md']!.includes('--erase-configs'),
  ];
  expect(mentions(withIgnition({}, false))).toEqual([true, true, true]);
  expect(mentions(withDebian())).toEqual([false, false, false]);
});

it('the image is named by its ID or by a public family', () => {
  expect(JSON.parse(withDebian()['stacks/lab-master-0/cdk.tf.json']!)).toMatchObject({
    data: { yandex_compute_image: { image: { family: 'debian-13', folder_id: 'standard-images' } } },
    resource: {
      yandex_compute_instance: {
        master_0: { boot_disk: { initialize_params: { image_id: '${data.yandex_compute_image.image.id}' } } },
      },
    },
  });
  for (const image of [{ imageId: 'fd8' }, { imageFamily: undefined }]) {
    expect(() => new YandexCloud({ ...IN_YANDEX_CLOUD, ...image })).toThrow(/imageId.*imageFamily/);
  }
});
