/** The cluster of `kvorum init` breaks in many ways, and is repaired as `kvorum status` advises. */
import { describeJourney } from '../../lab/describe-journey';
import { onCall } from '../../lab/on-call';
import { INIT_RELEASE } from '../../lab/releases';
import { breakApiContact } from './faults/api-contact';
import { failOver } from './faults/failover';
import { breakHosts } from './faults/hosts';
import { breakMasters } from './faults/masters';
import { breakNodes } from './faults/nodes';
import { breakWorkloads } from './faults/workloads';

describeJourney('faults', { releases: [INIT_RELEASE] }, (journey, step) => {
  step('creates a cluster without findings or differences', async () => {
    await journey.create(INIT_RELEASE);
    await journey.expectWorking();
    expect((await journey.run('npx kvorum status')).stdout).not.toMatch(/^! |delivered|not compared|was edited/m);
  });

  breakApiContact(journey, step);
  breakWorkloads(journey, step);
  breakNodes(journey, step);
  breakHosts(journey, step);
  failOver(journey, step);
  breakMasters(journey, step);

  step('matches the program in the end', async () => {
    await onCall(journey).healthy();
    await journey.expectWorking();
  });
});
