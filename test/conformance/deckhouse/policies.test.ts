/** The typed kinds and modules against Deckhouse's admission policies, which a real API server evaluates. */
import { globSync } from 'node:fs';

import { Chart, Yaml } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { ClusterConfiguration, DeckhouseRelease } from 'kvorum/deckhouse';

import { apiVersionOf } from '../../../lib/deckhouse/kinds/kind';
import { MODULES } from '../../../lib/deckhouse/settings/modules';
import { loadPolicies } from '../../judges/deckhouse/admission';
import { UPSTREAM, upstream } from '../../judges/deckhouse/release';
import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { kubectl } from '../../judges/kubernetes/kubectl';
import { describeConformance } from '../../judges/shared';
import { errorsOf } from '../../support/errors';
import { findingsOf } from '../../support/findings';
import { classOf, isInRelease, OBJECT_KINDS } from './object-kinds';
import type { Sample } from './policy-samples';
import { BODIES, SAMPLES } from './policy-samples';
import { crdNeeds, crdsOf } from './settings';

const DECKHOUSE_USER = 'system:serviceaccount:d8-system:deckhouse';
/** Only such a cluster has all policies. */
const IN_CLOUD = {
  clusterType: 'Cloud',
  cloud: { provider: 'AWS', prefix: 'prod' },
  podSubnetCIDR: '10.111.0.0/16',
  serviceSubnetCIDR: '10.222.0.0/16',
  kubernetesVersion: 'Automatic',
  clusterDomain: 'cluster.local',
} as const;

const documentsBelow = (folder: string): any[] => globSync(`${folder}/**/*.yaml`).flatMap((file) => Yaml.load(file));

/** The codes that the library reports for an object. */
function codesOf(release: DeckhouseRelease, { apiVersion: _apiVersion, kind, ...props }): readonly string[] {
  const app = ClusterApp.forTesting();
  const chart = new Chart(app, 'test');
  release.setFor(chart);
  new ClusterConfiguration(chart, 'cluster', IN_CLOUD);
  const errors = errorsOf(() => new (classOf(OBJECT_KINDS.find((one) => one.kind === kind)!))(chart, 'object', props));
  return (errors.length > 0 ? errors : findingsOf(app)).flatMap(({ path, code }) =>
    path === 'test/object' ? code : [],
  );
}

describe.each(Object.entries(UPSTREAM))('Deckhouse %s', (version, folder) => {
  const release = DeckhouseRelease.of(version);
  const needs = { shared: [...crdNeeds(folder), 'upstream/deckhouse/policies'], judges: apiServerJudges };

  describeConformance('admission policies', needs, () => {
    const policies = documentsBelow(upstream('policies', folder)).filter(
      ({ kind }) => kind === 'ValidatingAdmissionPolicy',
    );
    const plurals = new Map(documentsBelow(crdsOf(folder)).map(({ spec: { names } }) => [names.kind, names.plural]));
    const includes = (list: string[], value: string) => list.includes('*') || list.includes(value);
    const policiesOf = (kind: string): string[] =>
      policies
        .filter(({ spec }) =>
          spec.matchConstraints.resourceRules.some(
            (rule) => includes(rule.apiGroups, 'deckhouse.io') && includes(rule.resources, plurals.get(kind)),
          ),
        )
        .map(({ metadata }) => metadata.name);
    const objects = OBJECT_KINDS.filter(({ kind }) => isInRelease(kind, folder)).flatMap((table) => {
      const head = { apiVersion: apiVersionOf(table, release), kind: table.kind };
      if (table.kind !== 'ModuleConfig') return { ...head, metadata: { name: 'ops' }, ...BODIES[table.kind] };
      return Object.keys(MODULES).map((name) => ({
        ...head,
        metadata: { name },
        spec: name === 'deckhouse' ? { enabled: true, version: 1, settings: { logLevel: 'Info' } } : {},
      }));
    });

    let api: ApiServer;
    beforeAll(async () => {
      api = await ApiServer.start({ crds: crdsOf(folder) });
      // They are in force once those that follow are.
      await kubectl(api.kubeconfig, ['create', '--filename', upstream('policies', folder, 'cloud-only')]);
      await loadPolicies(api, folder);
    });
    afterAll(() => api.stop());

    async function asDeckhouse(args: string[], object: object): Promise<void> {
      const input = JSON.stringify(object);
      const { accepted, stderr } = await kubectl(api.kubeconfigOf(DECKHOUSE_USER), [...args, '--filename=-'], input);
      if (!accepted) throw new Error(stderr);
    }

    /** Why the server rejects an administrator's `kubectl apply`. Empty if it accepts it. */
    async function rejectionOf(object: any, live: object | undefined): Promise<string> {
      if (live === undefined) return (await api.dryRun(object)).message;
      await asDeckhouse(['create'], live);
      const args = ['apply', '--dry-run=server', '--filename=-'];
      const { accepted, stderr } = await kubectl(api.kubeconfigOf('kubernetes-admin'), args, JSON.stringify(object));
      await asDeckhouse(['patch', '--type=merge', '--patch={"metadata":{"finalizers":null}}'], live);
      await asDeckhouse(['delete'], live);
      return accepted ? '' : stderr;
    }

    describe.each(objects)('$kind $metadata.name', (valid: any) => {
      const changed = ({ metadata, spec }: Sample) =>
        JSON.parse(
          JSON.stringify({
            ...valid,
            metadata: { ...valid.metadata, ...metadata },
            ...(spec && { spec: { ...valid.spec, ...spec } }),
          }),
        );

      it.each(policiesOf(valid.kind))('the library reports what %s rejects, and nothing else', async (policy) => {
        // A new policy needs samples, and a rule for those that it rejects.
        expect(SAMPLES[policy]?.some(({ code }) => code !== undefined)).toBe(true);
        expect(await rejectionOf(valid, undefined)).toBe('');
        const usual = codesOf(release, valid);
        for (const sample of SAMPLES[policy]!.filter(
          ({ only }) => (only ?? valid.metadata.name) === valid.metadata.name,
        )) {
          const object = changed(sample);
          expect({
            sample,
            server: await rejectionOf(object, sample.live && changed({ metadata: sample.live })),
            library: [...new Set(codesOf(release, object))].filter((code) => !usual.includes(code)),
          }).toEqual({
            sample,
            server: sample.code === undefined ? '' : expect.stringContaining('ValidatingAdmissionPolicy'),
            library: sample.code === undefined ? [] : [sample.code],
          });
        }
      });
    });
  });
});
