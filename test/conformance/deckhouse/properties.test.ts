import { Chart } from 'cdk8s';
import * as fc from 'fast-check';
import { ClusterApp, Findings, SecretValue } from 'kvorum';
import type { KvorumError } from 'kvorum';
import { findingTypes, isAcknowledgeable } from '../../../lib/core';
import { DeckhouseRelease, ModuleConfig, SSHCredentials } from 'kvorum/deckhouse';

import type { PlatformKind } from '../../../lib/deckhouse/kinds/kind';
import { ApiServer } from '../../judges/kubernetes/apiserver';
import { describeConformance } from '../../judges/shared';
import { errorsOf } from '../../support/errors';
import { cases, runs, itAtLength } from '../../support/seed';
import { text, TEXTS } from '../random-texts';
import { DAMAGES, damaged, fitting, pathsOf } from '../random-values';
import type { KindClass } from './object-kinds';
import { classOf, isInRelease, OBJECT_KINDS } from './object-kinds';
import { crdNeeds, crdsOf, JUDGED_RELEASES } from './settings';

// What the library accepts, the API server accepts: shown on random objects that fit the tables, and on the same objects
// with one value damaged. fast-check prints the seed and the smallest case of a failure.

// Random settings of a module fit none of them, and credentials hold secrets: both have tests of their own below.
const KINDS = OBJECT_KINDS.filter(({ kind }) => !['ModuleConfig', 'SSHCredentials'].includes(kind)).map(
  (table): [kind: string, table: PlatformKind, make: KindClass] => [table.kind, table, classOf(table)],
);

const SECRET = 'hunter2-the-secret';
const judges = ['etcd', 'kube-apiserver', 'kubectl'] as const;
const RUNS = cases(150);

/** The manifest that the library makes of an object, or the errors with which it refuses it. Nothing else may come out. */
function judged(
  Make: KindClass,
  release: DeckhouseRelease,
  props: object,
): { manifest: any } | { errors: readonly KvorumError[] } {
  const app = ClusterApp.forTesting();
  const chart = new Chart(app, 'test');
  release.setFor(chart);
  // Advice beyond the platform's is not what is shown here: a lone object refers to others that are not there.
  for (const { code } of findingTypes().filter(isAcknowledgeable)) Findings.of(app).acknowledge(code, 'a lone object');
  let manifest: unknown;
  const errors = errorsOf(() => {
    const object = new Make(chart, 'object', props);
    app.render();
    manifest = (object as unknown as { toJson(): unknown }).toJson();
  });
  return errors.length > 0 ? { errors } : { manifest };
}

describe.each(JUDGED_RELEASES)('for Deckhouse %s', (version, schemas) => {
  const release = DeckhouseRelease.of(version);
  const kinds = KINDS.filter(([kind]) => isInRelease(kind, schemas));

  describeConformance('random objects', { shared: crdNeeds(schemas), judges }, () => {
    let server: ApiServer;
    beforeAll(async () => {
      server = await ApiServer.start({ crds: crdsOf(schemas) });
    });
    afterAll(() => server.stop());

    const bodies = (table: PlatformKind): fc.Arbitrary<Record<string, unknown>> =>
      fitting({ type: 'object', fields: table.fields }, { release, texts: TEXTS }) as fc.Arbitrary<
        Record<string, unknown>
      >;

    it.each(kinds)('%s: what the library accepts, the server accepts', async (_kind, table, Make) => {
      let accepted = 0;
      await fc.assert(
        fc.property(text, bodies(table), async (name, body) => {
          const result = judged(Make, release, { metadata: { name }, ...body });
          if ('errors' in result) return;
          accepted += 1;
          expect(await server.dryRun(result.manifest)).toMatchObject({ accepted: true });
        }),
        runs(RUNS),
      );
      // Random fields break rules now and then; when they nearly always do, nothing is shown.
      expect(accepted).toBeGreaterThan(RUNS / 25);
    });

    it.each(kinds)('%s: one damaged value is rejected with a code, or is harmless', async (_kind, table, Make) => {
      await fc.assert(
        fc.property(text, bodies(table), fc.nat(), DAMAGES, async (name, body, where, damage) => {
          const props = { metadata: { name }, ...body };
          const paths = pathsOf(props).filter((path) => path.length > 0);
          const path = paths[where % paths.length] ?? [];
          const result = judged(Make, release, damaged(props, path, damage) as object);
          if ('errors' in result) {
            expect(result.errors.length).toBeGreaterThan(0);
            return;
          }
          expect(await server.dryRun(result.manifest)).toMatchObject({ accepted: true });
        }),
        runs(RUNS * 2),
      );
    });

    it('no error, placeholder or manifest leaks the secret of damaged credentials', async () => {
      const password = release.isAtLeast('1.71') ? 'sudoPasswordEncoded' : 'sudoPassword';
      const secrets = [SecretValue.unsafePlainText(SECRET), SECRET];
      await fc.assert(
        fc.property(
          fc.constantFrom(...secrets),
          fc.constantFrom(...secrets),
          fc.nat(),
          DAMAGES,
          (key, sudo, where, damage) => {
            const props = {
              metadata: { name: 'ssh' },
              spec: { user: 'ubuntu', privateSSHKey: key, [password]: sudo, sshPort: 22 },
            };
            const paths = [
              ['spec', 'user'],
              ['spec', 'sshPort'],
              ['metadata', 'name'],
              ['spec', 'privateSSHKey'],
              ['spec', password],
              ['spec'],
              ['metadata'],
            ];
            const result = judged(
              SSHCredentials,
              release,
              damaged(props, paths[where % paths.length] ?? [], damage) as object,
            );
            const seen =
              'errors' in result
                ? result.errors.flatMap((e) => [e.message, e.stack ?? '', JSON.stringify(e), e.given])
                : [JSON.stringify(result.manifest)];
            expect(seen.filter((s) => s.includes(SECRET))).toEqual([]);
          },
        ),
        runs(RUNS),
      );
    });

    itAtLength('ModuleConfig: one damaged value is rejected with a code, or is harmless', async () => {
      await fc.assert(
        fc.property(
          fc.constantFrom('deckhouse', 'prometheus'),
          fc.boolean(),
          fc.nat(),
          DAMAGES,
          async (name, enabled, where, damage) => {
            const props = { metadata: { name }, spec: { enabled, version: 1, settings: { a: { b: [1, 'x'] } } } };
            const paths = pathsOf(props).filter((path) => path.length > 0);
            const result = judged(
              ModuleConfig,
              release,
              damaged(props, paths[where % paths.length] ?? [], damage) as object,
            );
            if ('errors' in result) return;
            expect(await server.dryRun(result.manifest)).toMatchObject({ accepted: true });
          },
        ),
        runs(RUNS * 2),
      );
    });
  });
});
