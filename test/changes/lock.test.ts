import { Lock } from 'kvorum/operations';
import type { ClusterRecord } from 'kvorum/operations';

import { LIBRARY_VERSION } from '../../lib/core/version';
import { errorsOf } from '../support/errors';

const PROD: ClusterRecord = {
  platform: 'Deckhouse',
  version: '1.76',
  masters: 3,
  hosts: { 'master-0': { role: 'master', address: '10.0.0.10' }, 'master-1': { role: 'master', address: '10.0.0.11' } },
  fields: { 'NodeGroup/worker spec.kubelet.maxPods': { value: 110, change: 'restarts kubelet' } },
  held: { 'scale-masters': { 'ModuleConfig/global spec.settings.highAvailability': true } },
  objects: { 'NodeGroup/worker': 'f4d166102c2e' },
};
const TEXT = Lock.EMPTY.with('prod', PROD)
  .with('test', { ...PROD, masters: 1 })
  .toString();

describe('a lock', () => {
  it('has one entry per line, sorted by name', () => {
    expect(Lock.EMPTY.with('prod', PROD).toString()).toBe(`{
  "version": 3,
  "writer": "${LIBRARY_VERSION}",
  "clusters": {
    "prod": {
      "fields": {
        "NodeGroup/worker spec.kubelet.maxPods": {"change":"restarts kubelet","value":110}
      },
      "held": {
        "scale-masters": {
          "ModuleConfig/global spec.settings.highAvailability": true
        }
      },
      "hosts": {
        "master-0": {"address":"10.0.0.10","role":"master"},
        "master-1": {"address":"10.0.0.11","role":"master"}
      },
      "masters": 3,
      "objects": {
        "NodeGroup/worker": "f4d166102c2e"
      },
      "platform": "Deckhouse",
      "version": "1.76"
    }
  }
}
`);
  });

  it('is unchanged by a round trip', () => {
    expect(Lock.parse(TEXT).toString()).toBe(TEXT);
    expect(Lock.parse(TEXT).clusters).toEqual(['prod', 'test']);
    expect(Lock.parse(TEXT).cluster('prod')).toEqual(PROD);
    expect(Lock.parse(TEXT).cluster('toString')).toBeUndefined();
  });

  it('drops a cluster that is gone', () => {
    expect(Lock.parse(TEXT).without('prod').clusters).toEqual(['test']);
  });
});

const ofVersion1 = (text: string): string => text.replace('"version": 3,', '"version": 1,');

/** A change by hand, the code, and what the first error says. */
const DAMAGED: readonly (readonly [string, (text: string) => string, string, RegExp])[] = [
  ['nothing in it', () => '', 'KV8501', /line 1 is not JSON/],
  ['only a list', () => '[]', 'KV8501', /line 1/],
  ['null', () => 'null', 'KV8501', /line 1/],
  ['cut off', (text) => text.slice(0, 400), 'KV8501', /line \d+ is not JSON/],
  ['a comma less', (text) => text.replace('"version": 3,', '"version": 3'), 'KV8501', /line 3 is not JSON/],
  ['a comma too many', (text) => text.replace('"masters": 3,', '"masters": 3,,'), 'KV8501', /line 18 is not JSON/],
  [
    'marks of a merge',
    (text) => text.replace('      "masters": 3,', '<<<<<<< HEAD\n      "masters": 3,'),
    'KV8501',
    /line 18 is a merge conflict marker/,
  ],
  ['the end of a merge', (text) => `${text}>>>>>>> main\n`, 'KV8501', /merge conflict marker/],
  ['a comment', (text) => `// prod\n${text}`, 'KV8501', /line 1 is not JSON/],
  ['no version', (text) => text.replace('"version": 3,', ''), 'KV8501', /line 1: .*version/],
  [
    'a newer version',
    (text) => text.replace('"version": 3,', '"version": 4,'),
    'KV8502',
    /version 4, from kvorum \d[^]*npm install/,
  ],
  ['a version in words', (text) => text.replace('"version": 3,', '"version": "one",'), 'KV8501', /line 2/],
  [
    'a field that version 1 does not have',
    (text) => ofVersion1(text).replace('"masters": 3,', '"masters": 3, "owner": "me",'),
    'KV8501',
    /line 18: .*owner/,
  ],
  ['masters in words', (text) => text.replace('"masters": 3', '"masters": "three"'), 'KV8501', /line 18/],
  ['no masters', (text) => text.replace('"masters": 3', '"masters": 0'), 'KV8501', /line 18/],
  ['a role that does not exist', (text) => text.replace('"role":"master"', '"role":"boss"'), 'KV8501', /line 15/],
  [
    'a host as a text',
    (text) => text.replace('{"address":"10.0.0.10","role":"master"}', '"10.0.0.10"'),
    'KV8501',
    /line 15/,
  ],
  [
    'an effect that version 1 does not have',
    (text) => ofVersion1(text).replace('restarts kubelet', 'does nothing'),
    'KV8501',
    /line 7/,
  ],
  ['a digest that was shortened', (text) => text.replace('f4d166102c2e', 'f4d1'), 'KV8501', /line 20/],
  ['clusters as a list', () => '{"version": 1, "clusters": []}', 'KV8501', /line 1/],
  [
    'a private key',
    (text) => text.replace('true', '"-----BEGIN PRIVATE KEY-----"'),
    'KV8503',
    /line 11 holds a private key/,
  ],
  ['ten thousand levels', () => `${'['.repeat(10_000)}${']'.repeat(10_000)}`, 'KV8501', /line 1 is not JSON/],
];

describe('a lock that was edited by hand', () => {
  it.each(DAMAGED)('%s', (_name, damage, code, says) => {
    const text = damage(TEXT);
    expect(text).not.toBe(TEXT);
    const [error] = errorsOf(() => Lock.parse(text));
    expect(error?.code).toBe(code);
    expect(error?.message).toMatch(says);
  });
});

describe('a lock written by a later release', () => {
  const later = TEXT.replace('"masters": 3,', '"masters": 3, "zones": ["a"],').replace(
    'restarts kubelet',
    'moves racks',
  );

  it('is read as far as its fields are known', () => {
    const record = Lock.parse(later).cluster('prod');
    expect(record).toEqual({
      ...PROD,
      fields: { 'NodeGroup/worker spec.kubelet.maxPods': { value: 110, change: 'unknown' } },
    });
  });

  it('lists the fields that rewriting it would lose', () => {
    expect(Lock.parse(later)._later).toEqual([
      'clusters.prod.fields."NodeGroup/worker spec.kubelet.maxPods".change: moves racks',
      'clusters.prod.zones',
    ]);
    expect(Lock.parse(TEXT)._later).toEqual([]);
  });
});
