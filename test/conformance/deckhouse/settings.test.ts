/** Our verdicts on module settings, compared with those of Deckhouse's own validator. */
import * as fc from 'fast-check';

import type { Diagnostic } from '../../../lib/core/errors/diagnostic';
import { isAcknowledgeable } from '../../../lib/core/errors/finding-type';
import { isPlain } from '../../../lib/core/schema/type-guards';
import { validateField } from '../../../lib/deckhouse/kinds/kind';
import { MODULE_CONFIG } from '../../../lib/deckhouse/kinds/module-config';
import { DeckhouseRelease } from '../../../lib/deckhouse/release';
import { evaluateObject } from '../../../lib/deckhouse/rules/apply-rules';
import { objectView } from '../../../lib/deckhouse/rules/engine/object-view';
import { RAW_SETTINGS } from '../../../lib/deckhouse/settings/raw';
import { judgeAllSettings, judgeSettings } from '../../judges/deckhouse/module-settings';
import { describeConformance } from '../../judges/shared';
import { cases, runs } from '../../support/seed';
import { damaged, DAMAGES, fitting, pathsOf } from '../random-values';
import type { Module } from './settings';
import {
  DURATIONS,
  featureGates,
  PATCH_SETTINGS,
  RELEASE_OF_SCHEMAS,
  schemaNeeds,
  schemaReleases,
  settingsVersion,
  VALIDATOR_RULES,
} from './settings';

/** What only we reject, as `MODULE CODE PROPERTY GIVEN`, and why. */
const STRICTER: readonly RegExp[] = [
  // An empty name, time or secret is a mistake.
  / KV120[56] \S+ ""$/,
  / KV1203 \S+(Token|Key|Credentials|Account|license|password) $/,
  // Kubernetes rejects these later, in the objects that the module creates.
  / KV1204 \S+tolerations\[\d\]\.(effect|operator) /,
  / KV1205 \S+ingressClass /,
  // The validator allows spaces around an address, which then goes to the ACME server with them.
  /^cert-manager KV1206 \S+[eE]mail "(?: .*|.* )"$/,
  // The validator takes a list for a string that has a format.
  /^cert-manager KV1203 \S+([eE]mail|Account) /,
  /^cni-cilium KV1203 \S+nodePortAddresses\[/,
  // An admission policy rejects these windows, and policies.test.ts compares them with it.
  /^deckhouse KV3437 /,
  // The schema takes any string for a version.
  /^node-manager KV1206 \S+allowedKubernetesVersions\[/,
];

/** What only the validator rejects, by its reason, and why. */
const LOOSER: readonly RegExp[] = [
  // KV3422 checks the names, which needs the cluster's Kubernetes version.
  /enabledFeatureGates in body should match/,
  // Licensed editions have a longer list than the published schema.
  /allowedBundles in body should be one of/,
];

/** Values for the fields whose random strings would not be comparable. */
const TEXTS = {
  // Go's \s has no vertical tab.
  cronSchedule: fc.constantFrom('0 1 * * *', '*/5 2-4 * * 1,3', '0 1 * * mon', '@daily'),
  ...DURATIONS,
  // With three placeholders, 1.77 differs from the main branch that stands for it.
  publicDomainTemplate: fc.constantFrom('%s.example.com', 'kube-%s.example.com', '%s.%s.example.com', 'a.%s.com'),
};

/** The lines that no pattern explains. */
function unexplained(lines: readonly string[], patterns: readonly RegExp[]): readonly string[] {
  return lines.filter((line) => !patterns.some((pattern) => pattern.test(line)));
}

/** Every combination of the values of some fields; undefined leaves a field out. */
function combinations(fields: Readonly<Record<string, readonly unknown[]>>): readonly object[] {
  return Object.entries(fields).reduce<readonly object[]>(
    (all, [key, values]) => all.flatMap((one) => values.map((value) => ({ ...one, [key]: value }))),
    [{}],
  );
}

const SECTION = [undefined, {}, { imagesRepo: 'registry.example.com/deckhouse' }];

/** Settings around the CEL rules, which random ones rarely reach. */
const AROUND_RULES: Partial<Record<Module, readonly object[]>> = {
  deckhouse: combinations({
    registry: combinations({
      mode: [undefined, 'Unmanaged', 'Direct', 'Proxy', 'Local'],
      direct: SECTION,
      proxy: SECTION,
      unmanaged: SECTION,
    }),
  }),
  'user-authn': [
    ...combinations({
      idTokenTTL: [undefined, '1h', '3601s', '4380h', '4381h'],
      refreshTokenAbsoluteLifetime: [undefined, '9m', '10m', '60m'],
    }),
    ...combinations({
      passwordPolicy: combinations({
        complexityLevel: [undefined, 'Good', 'Custom'],
        custom: [undefined, {}, { minLength: 12 }],
      }),
    }),
  ],
};

/** Random settings that match our schema, and a mutation of each. */
async function mutatedSettings(module: Module, release: DeckhouseRelease): Promise<readonly unknown[]> {
  const generation = {
    release,
    settings: release.settingsVersion(module),
    texts: TEXTS,
    without: PATCH_SETTINGS[module],
  };
  const samples = await fc.sample(
    fc.tuple(fitting(RAW_SETTINGS[module], generation), fc.nat(), DAMAGES),
    runs(cases(600)),
  );
  return samples.flatMap(([settings, place, damage]) => {
    const paths = pathsOf(settings);
    const path = paths[place % paths.length]!;
    return [settings, damaged(settings, path, path.length === 0 ? 'add' : damage)];
  });
}

/** Settings as a manifest has them: a field that is null is not written. */
function asWritten(settings: unknown): unknown {
  return JSON.parse(JSON.stringify(settings), (_, value: unknown) =>
    isPlain(value) ? Object.fromEntries(Object.entries(value).filter(([, item]) => item !== null)) : value,
  );
}

function findProblems(name: Module, settings: unknown, release: DeckhouseRelease): readonly Diagnostic[] {
  const spec = { version: release.settingsVersion(name), settings };
  const ofSchema = validateField(MODULE_CONFIG, { spec }, name, release);
  if (ofSchema.length > 0) return ofSchema;
  return evaluateObject(objectView({ kind: 'ModuleConfig', metadata: { name }, spec }, release))
    .filter(([type]) => !isAcknowledgeable(type) || VALIDATOR_RULES.includes(type.code))
    .map(([type, details]) => ({ type, details }));
}

describeConformance(
  "Deckhouse's validator of module settings",
  { shared: schemaNeeds, judges: ['module-settings'] },
  () => {
    describe.each(schemaReleases)('with the schemas of %s', (schemas) => {
      const release = DeckhouseRelease.of(RELEASE_OF_SCHEMAS[schemas]);

      it.each(Object.keys(RAW_SETTINGS) as Module[])('agrees with us on mutated settings of %s', async (module) => {
        expect(release.settingsVersion(module)).toBe(settingsVersion(schemas, module));
        const all = [...(AROUND_RULES[module] ?? []), ...(await mutatedSettings(module, release))].map(asWritten);
        const verdicts = judgeAllSettings(schemas, module, all).map((theirs, i) => ({
          settings: JSON.stringify(all[i]),
          theirs,
          ours: findProblems(module, all[i], release).map(
            ({ type, details }) => `${module} ${type.code} ${details.property} ${details.given ?? ''}`,
          ),
        }));
        const accepted = verdicts.filter(({ theirs }) => theirs === '');
        const rejected = verdicts.filter(({ theirs }) => theirs !== '');

        expect(
          rejected.filter(
            ({ ours, theirs }) =>
              ours.length === 0 && unexplained(theirs.match(/^\t\* .*/gm) ?? [theirs], LOOSER).length > 0,
          ),
        ).toEqual([]);
        expect(accepted.filter(({ ours }) => unexplained(ours, STRICTER).length > 0)).toEqual([]);
        expect(Math.min(accepted.length, rejected.length)).toBeGreaterThan(all.length / 10);
      });
    });

    it.each([
      ['v1.76', 61],
      ['main-2026-08-06', 56],
    ] as const)('accepts every feature gate of %s', (schemas, count) => {
      const enabledFeatureGates = featureGates(schemas);
      expect(enabledFeatureGates).toHaveLength(count);
      expect(judgeSettings(schemas, 'control-plane-manager', { enabledFeatureGates })).toEqual([]);
    });
  },
);
