import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';

import { serializeStream } from '../../../lib/core/output/yaml';
import { readManifests } from '../../judges/kubernetes/manifest-reader';
import { must } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { freshFolder } from '../../support/folders';
import { cases, SEED } from '../../support/seed';
import { arbitraryDocuments } from '../../yaml/arbitrary-documents';

describeConformance('the YAML writer', { judges: ['manifest-reader', 'kubectl'] }, () => {
  const folder = freshFolder();

  it(`writes arbitrary strings so that Kubernetes reads them back (seed ${SEED})`, async () => {
    const documents = await arbitraryDocuments(cases(80_000));
    const texts = documents.map((document) => serializeStream([document, document]));
    const misread = readManifests(texts)
      .map((read, i) => ({ document: documents[i], text: texts[i], ...read }))
      .filter(({ document, documents: read }) => !isSame(read, [document, document]));
    expect(misread.slice(0, 10)).toEqual([]);
  });

  it('writes a file that kubectl reads, even if its first document is JSON', async () => {
    const configMap = (name: string, value: string) => ({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name },
      data: { value },
    });
    const file = join(folder(), 'manifests.yaml');
    writeFileSync(file, serializeStream([configMap('a', '\u2028'), configMap('b', '\tsmall\tlarge\ncpu\t1\t4\n')]));
    const args = ['label', '--local', '--filename', file, '--output', 'name', 'a=b'];
    expect(await must(judge('kubectl'), args, { env: { KUBECONFIG: '/dev/null' } })).toBe('configmap/a\nconfigmap/b\n');
  });
});

/** Compares as JSON, in any order of keys. */
const isSame = (a: unknown, b: unknown) =>
  isDeepStrictEqual(JSON.parse(JSON.stringify(a)), JSON.parse(JSON.stringify(b)));
