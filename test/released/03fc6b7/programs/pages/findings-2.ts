import { strict as assert } from 'node:assert';
import { Ipv4, KvorumError } from 'kvorum';

try {
  Ipv4.parse('10.0.0.300');
} catch (error) {
  if (!KvorumError.isKvorumError(error)) throw error;
  assert.equal(error.code, 'KV1301');
  assert.equal(error.all.length, 1); // all single errors; here it is the error itself
}
