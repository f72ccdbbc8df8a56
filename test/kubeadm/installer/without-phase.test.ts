import { ClusterApp, HostAddress } from 'kvorum';
import type { IInfrastructure } from 'kvorum';
import type { KubeadmProps } from 'kvorum/kubeadm';

import { stepsOf } from '../../../lib/topology/cluster-step';
import { cluster as cloudCluster } from '../../yandex/cloud-cluster';
import { hosts, kubeadm, lab } from '../clusters';
import { debianCluster } from '../debian-cluster';

type Phase = KubeadmProps['phase'];

const CLUSTERS = {
  Debian: (app: ClusterApp, phase: Phase) => debianCluster(app, { phase }),
  Ignition: (app: ClusterApp, phase: Phase) => lab(app, kubeadm({ phase })),
  'Ignition in a cloud': (app: ClusterApp, phase: Phase) => cloudCluster(app, {}, 3, phase ?? null),
};

it.each(['Debian', 'Ignition'] as const)("%s hosts get the same configs without a phase as with 'steady'", (name) => {
  const configs = (phase: Phase) => {
    const app = ClusterApp.forTesting();
    CLUSTERS[name](app, phase);
    return app.render().flatMap(({ path, text }) => (path.includes('/hosts/') ? [[path, text]] : []));
  };
  expect(configs(undefined)).toEqual(configs('steady'));
  expect(configs(undefined)).not.toEqual(configs('bootstrap'));
});

it.each([
  ['Debian', undefined, 'create (creates), install (host update)'],
  ['Debian', 'bootstrap', 'create (creates), install (host update)'],
  ['Debian', 'steady', 'install (host update)'],
  ['Ignition', undefined, 'boot (host update), create (creates), join (host update)'],
  ['Ignition', 'bootstrap', 'boot (creates)'],
  ['Ignition in a cloud', undefined, 'create (creates), join (host update)'],
] as const)('%s with the phase %s has the steps %s', (name, phase, expected) => {
  const steps = stepsOf(CLUSTERS[name](ClusterApp.forTesting(), phase))
    .filter(({ id }) => ['boot', 'create', 'install', 'join'].includes(id))
    .map(({ id, creates, delivers }) => `${id} (${creates === true ? 'creates' : delivers})`);
  expect(steps.join(', ')).toBe(expected);
});

it('a worker without a fixed address needs a phase', () => {
  const create = (phase: Phase) => {
    const existing = hosts();
    const infrastructure: IInfrastructure = Object.assign(Object.create(existing), {
      bindHosts: (...args: Parameters<IInfrastructure['bindHosts']>) => {
        const plan = existing.bindHosts(...args);
        const all = plan.hosts.map((host) => (host.role === 'master' ? host : { ...host, address: HostAddress.NONE }));
        return { ...plan, hosts: all };
      },
    });
    return lab(ClusterApp.forTesting(), kubeadm({ phase }), { infrastructure });
  };
  expect(() => create(undefined)).toThrow(/KV6633 .*worker01 has no fixed address[^]*phase: 'bootstrap'/);
  expect(() => create('bootstrap')).not.toThrow();
});
