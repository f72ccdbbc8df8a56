import { AgeEncryption } from 'kvorum/etcd';

import { refusals } from '../support/errors';

const POST_QUANTUM = `age1pq1${'q'.repeat(1952)}`;

test.each([
  ['alone', [POST_QUANTUM], []],
  ['cut off', [POST_QUANTUM.slice(0, 1024)], ['KV1206 recipients[0]']],
  ['beside a classic one', [POST_QUANTUM, `age1${'q'.repeat(58)}`], ['KV1206 recipients']],
])('a post-quantum key %s', (_, recipients, codes) => {
  expect(refusals(() => new AgeEncryption({ image: 'registry.example.org/age:1.3.1', recipients }))).toEqual(codes);
});
