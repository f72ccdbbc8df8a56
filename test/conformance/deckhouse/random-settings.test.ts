import { Chart } from 'cdk8s';
import type { Construct } from 'constructs';
import * as fc from 'fast-check';
import { load } from 'js-yaml';
import { ClusterApp, ExistingHosts, Findings, KvorumError, MultiMasterCluster } from 'kvorum';
import { collectFindings, findingTypes, isAcknowledgeable } from '../../../lib/core';
import type { Replicas } from '../../../lib/topology';
import type { DhctlDocument } from 'kvorum/deckhouse';
import {
  CertManager,
  ClusterConfiguration,
  Cni,
  CniModule,
  ControlPlaneManager,
  Deckhouse,
  DeckhouseRelease,
  DeckhouseSettings,
  GlobalSettings,
  NodeManager,
  StaticClusterConfiguration,
  UserAuthn,
  YandexClusterConfiguration,
} from 'kvorum/deckhouse';

import type { AnySchema } from '../../../lib/core/schema/schema';
import { CLUSTER_CONFIGURATION_FIELDS } from '../../../lib/deckhouse/kinds/dhctl/cluster-configuration';
import { STATIC_CLUSTER_CONFIGURATION_FIELDS } from '../../../lib/deckhouse/kinds/dhctl/static-cluster-configuration';
import { YANDEX_CLUSTER_CONFIGURATION_FIELDS } from '../../../lib/deckhouse/kinds/dhctl/yandex-cluster-configuration';
import { CERT_MANAGER } from '../../../lib/deckhouse/settings/cert-manager';
import type { CniCiliumSettings } from '../../../lib/deckhouse/settings/cni-cilium';
import { CNI_CILIUM } from '../../../lib/deckhouse/settings/cni-cilium';
import { CONTROL_PLANE_MANAGER } from '../../../lib/deckhouse/settings/control-plane-manager';
import { DECKHOUSE_MODULE } from '../../../lib/deckhouse/settings/deckhouse';
import { GLOBAL } from '../../../lib/deckhouse/settings/global';
import { NODE_MANAGER } from '../../../lib/deckhouse/settings/node-manager';
import { USER_AUTHN } from '../../../lib/deckhouse/settings/user-authn';
import { asRunning } from '../../deckhouse/running';
import { judgeAllSettings } from '../../judges/deckhouse/module-settings';
import { describeConformance } from '../../judges/shared';
import { codesOf } from '../../support/errors';
import { cases, runs } from '../../support/seed';
import { fitting } from '../random-values';
import { DURATIONS, JUDGED_RELEASES, judgeDhctl, PATCH_SETTINGS, schemaNeeds, VALIDATOR_RULES } from './settings';

// What the library accepts, the platform's own schemas accept: module settings and the documents of dhctl.

class Cilium extends CniModule {
  public constructor(scope: Construct, id: string, { settings }: { readonly settings: CniCiliumSettings }) {
    super(scope, id, { cni: Cni.cilium(settings) });
  }
}

const MODULES = [
  ['cert-manager', CERT_MANAGER, CertManager],
  ['cni-cilium', CNI_CILIUM, Cilium],
  ['control-plane-manager', CONTROL_PLANE_MANAGER, ControlPlaneManager],
  ['deckhouse', DECKHOUSE_MODULE, DeckhouseSettings],
  ['global', GLOBAL, GlobalSettings],
  ['node-manager', NODE_MANAGER, NodeManager],
  ['user-authn', USER_AUTHN, UserAuthn],
] as const;

const DOCUMENTS = [
  ['ClusterConfiguration', CLUSTER_CONFIGURATION_FIELDS, ClusterConfiguration],
  ['StaticClusterConfiguration', STATIC_CLUSTER_CONFIGURATION_FIELDS, StaticClusterConfiguration],
  ['YandexClusterConfiguration', YANDEX_CLUSTER_CONFIGURATION_FIELDS, YandexClusterConfiguration],
] as const;

const name = fc.stringMatching(/^[a-z][a-z0-9-]{0,10}[a-z0-9]$/);
const host = fc.tuple(name, name).map((parts) => parts.join('.'));
const octet = fc.nat(255);
const network = fc.tuple(octet, octet).map(([a, b]) => `${a}.${b}.0.0/16`);
const networks = fc.array(network, { minLength: 1, maxLength: 2 });
const cron = fc.constantFrom('0 1 * * *', '*/5 2 * * 1', '30 4 1 1 0');
const url = host.map((h) => `https://${h}`);

/** Texts whose form is judged by a rule, not by the table. */
const texts = {
  ...DURATIONS,
  sourceRanges: networks,
  whitelistSourceRanges: networks,
  certSANs: fc.array(host, { maxLength: 2 }),
  cronSchedule: cron,
  issuer: url,
  publicDomainTemplate: host.map((h) => `%s.${h}`),
  enabledFeatureGates: fc.constant([]),
  path: host.map((h) => `/var/log/${h}`),
  // The schema at hand is that of the Community Edition; other editions know more.
  allowedBundles: fc.constantFrom(['ubuntu-lts'], ['debian', 'centos']),
  podSubnetCIDR: fc.constant('10.111.0.0/16'),
  serviceSubnetCIDR: fc.constant('10.222.0.0/16'),
  nodeNetworkCIDR: fc.constant('10.100.0.0/16'),
  podSubnetNodeCIDRPrefix: fc.constantFrom('22', '23', '24', '25'),
  internalNetworkCIDRs: networks,
  sshPublicKey: fc.constant('ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGPbIRbpwIrMCUWJZNZmAtKqbVnYYzVbb3oVSECPjVKt'),
  serviceAccountJSON: fc.constant('{"id":"x"}'),
  httpProxy: fc.constant('http://proxy.example.com:3128'),
  httpsProxy: fc.constant('https://user:pass@proxy.example.com:3128'),
};

type Kind = new (scope: Construct, id: string, props: any) => Construct;

/** A construct in an app of its own, or undefined when the library refuses it. Anything but a coded error fails the test. */
function made(
  Make: Kind,
  release: DeckhouseRelease,
  props: object,
): { readonly app: ClusterApp; readonly construct: Construct } | undefined {
  const app = ClusterApp.forTesting();
  const chart = new Chart(app, 'test');
  release.setFor(chart);
  for (const { code } of findingTypes().filter(isAcknowledgeable)) Findings.of(app).acknowledge(code, 'a lone object');
  try {
    const construct = new Make(chart, 'object', props);
    app.render();
    return { app, construct };
  } catch (e) {
    if (!KvorumError.isKvorumError(e)) throw e;
    return undefined;
  }
}

describe.each(JUDGED_RELEASES)('for Deckhouse %s', (version, schemas) => {
  const release = DeckhouseRelease.of(version);
  const RUNS = cases(200);

  describeConformance('random settings and documents', { shared: schemaNeeds, judges: ['module-settings'] }, () => {
    it.each(MODULES)(
      "%s: settings in the newest format are converted to match this release's schema",
      async (module, shape, Make) => {
        const written: object[] = [];
        const generation = {
          release,
          settings: release.settingsVersion(module),
          texts,
          // The placeholder of a secret is not Base64.
          without: [...(PATCH_SETTINGS[module] ?? []), 'cloudDNSServiceAccount'],
        };
        await fc.assert(
          fc.property(fitting(shape, generation), (settings) => {
            const result = made(Make, release, { settings });
            if (result === undefined) return;
            if (collectFindings(result.app).acknowledged.some(({ type }) => VALIDATOR_RULES.includes(type.code)))
              return;
            const manifest = load(result.app.synthYaml()) as { spec: { version?: number; settings?: object } };
            written.push(manifest.spec.settings ?? {});
            if (manifest.spec.settings !== undefined)
              expect(manifest.spec.version).toBe(release.settingsVersion(module));
          }),
          runs(RUNS),
        );
        expect(written.length).toBeGreaterThan(RUNS / 10);
        const verdicts = judgeAllSettings(schemas, module, written).map((reason, i) => ({
          reason,
          settings: written[i],
        }));
        expect(verdicts.filter(({ reason }) => reason !== '')).toEqual([]);
      },
    );

    it.each(DOCUMENTS)("%s: what the library accepts, dhctl's schema accepts", async (kind, fields, Make) => {
      let accepted = 0;
      const shape: AnySchema = { type: 'object', fields };
      await fc.assert(
        fc.property(fitting(shape, { release, texts }), (props) => {
          const result = made(Make, release, props as object);
          if (result === undefined) return;
          accepted += 1;
          const document = (result.construct as DhctlDocument)._written().render((secret) => secret._resolve());
          expect(judgeDhctl(schemas, kind, document)).toEqual([]);
        }),
        runs(RUNS),
      );
      expect(accepted).toBeGreaterThan(RUNS / 10);
    });

    it('whole clusters: the settings match the schemas, and the number of masters stays odd', async () => {
      const replicas = fc.constantFrom<Replicas>(1, 3, 5, 7);
      const global = fitting(GLOBAL, { release, settings: release.settingsVersion('global'), texts });
      let accepted = 0;
      await fc.assert(
        fc.property(replicas, fc.nat(3), fc.nat(7), global, (masters, workers, bootstrapped, settings) => {
          const app = ClusterApp.forTesting();
          for (const { code } of findingTypes().filter(isAcknowledgeable)) {
            if (code !== 'KV3101') Findings.of(app).acknowledge(code, 'random');
          }
          const hosts = Array.from({ length: Number(masters) }, (_, i) => ({
            name: `m${i}`,
            address: `192.168.0.${i + 1}`,
            bootstrapped: i <= bootstrapped,
          }));
          const refused = codesOf(() => {
            asRunning(
              new MultiMasterCluster(app, 'prod', {
                replicas: masters,
                distribution: new Deckhouse({ release, global: settings as object }),
                infrastructure: new ExistingHosts({
                  masters: hosts,
                  workers: Array.from({ length: workers }, (_, i) => ({
                    name: `w${i}`,
                    address: `192.168.1.${i + 1}`,
                  })),
                }),
              }),
            );
            app.render();
          });
          expect(refused).not.toContain('KV3101');
          if (refused.length > 0) return;
          accepted += 1;
        }),
        runs(RUNS / 2),
      );
      expect(accepted).toBeGreaterThan(RUNS / 20);
    });
  });
});
