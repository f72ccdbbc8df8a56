/** The forms that `check` reports in test/existing/check.test.ts are those that the real programs reject. */
import { HAPROXY, KEEPALIVED } from '../../existing/samples';
import { SAVED_FORMS } from '../../existing/saved-forms';
import { haproxyFaults, keepalivedFaults } from '../../judges/balancer';
import { describeConformance } from '../../judges/shared';
import { freshFolder } from '../../support/folders';

describeConformance('a saved configuration', { judges: ['haproxy', 'keepalived'], linux: true }, () => {
  const folder = freshFolder();

  it.each(SAVED_FORMS)('%s', async (_name, save, rejectedBy) => {
    const faults = {
      haproxy: await haproxyFaults(folder(), save(HAPROXY)),
      keepalived: await keepalivedFaults(folder(), save(KEEPALIVED), ['eth0']),
    };
    expect([Object.keys(faults).filter((program) => faults[program] !== ''), faults]).toEqual([rejectedBy, faults]);
  });
});
