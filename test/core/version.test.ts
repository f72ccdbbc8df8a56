import { version } from '../../package.json';
import { LIBRARY_VERSION } from '../../lib/core/version';

it('the library version matches the package version', () => {
  expect(LIBRARY_VERSION).toBe(version);
});
