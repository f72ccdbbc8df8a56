/** Declares a journey as tests that each start where the one before has ended. */
import { existsSync } from 'node:fs';

import { CI_RELEASE } from '../judges/kubernetes/releases';
import type { Judge } from '../judges/shared';
import { describeConformance } from '../judges/shared';
import { tell } from '../support/stderr';
import { inSequence } from '../support/steps';
import { Journey } from './journey';
import { labJudges } from './releases';
import type { LabRelease } from './releases';
import { SavedDisks } from './saved-disks';

/** After this many ms, a step counts as hung. The commands in it have lower limits, so that a failure shows their last lines. */
const STEP_LIMIT = 5_400_000;
/** The disks are saved before a step if the last copy is older than this many ms. */
const SAVE_INTERVAL = 60_000;

type Declare = (title: string, body: () => unknown) => void;

export interface Step extends Declare {
  /** Declares a step at which no run can continue: it needs more than the disks of a working cluster, such as a server or a variable. */
  readonly attached: Declare;
}

export interface JourneyOptions {
  readonly releases?: readonly LabRelease[];
  /** The programs that it needs in addition to the lab's. */
  readonly judges?: readonly Judge[];
}

export function describeJourney(
  name: string,
  options: JourneyOptions,
  define: (journey: Journey, step: Step) => void,
): void {
  describeSteps(name, () => new Journey(name), options, define);
}

/** With KVORUM_CONTINUE=1, the journey boots any disks that a failed run has saved, and leaves out the steps before them. */
export function describeSteps<Kind extends Journey>(
  name: string,
  createJourney: () => Kind,
  { releases = [CI_RELEASE], judges = [] }: JourneyOptions,
  define: (journey: Kind, step: Step) => void,
): void {
  describeConformance(`the journey "${name}"`, { judges: [...labJudges(releases), 'rsync', ...judges] }, () => {
    const journey = createJourney();
    const disks = new SavedDisks(journey.lab);
    const first = process.env.KVORUM_CONTINUE === '1' ? disks.step : undefined;
    const inOrder = inSequence();
    let stepsLeft = 0;
    let savedAt = 0;

    const declare = (canContinue: boolean) => (title: string, body: () => unknown) => {
      if (stepsLeft === 0 && first !== undefined && title !== first) return;
      stepsLeft++;
      const runStep = async () => {
        if (canContinue && existsSync(journey.kubeconfig) && Date.now() - savedAt > SAVE_INTERVAL) {
          await disks.save(title);
          savedAt = Date.now();
        }
        tell(`\n--- ${title}`);
        await body();
        stepsLeft--;
      };
      inOrder(title, runStep, STEP_LIMIT);
    };

    beforeAll(async () => {
      if (first === undefined) await disks.remove();
      await journey.start(releases);
      if (first === undefined) return;
      await disks.boot();
      await journey.resume();
      savedAt = Date.now();
    }, STEP_LIMIT);
    afterAll(async () => {
      await journey.stop({ keepsDisks: stepsLeft > 0 });
      if (stepsLeft === 0) await disks.remove();
      else tell(`The disks and logs of the failed step are in ${journey.lab.folder}`);
    });

    define(journey, Object.assign(declare(true), { attached: declare(false) }));
    if (stepsLeft === 0) throw new Error(`the disks were saved before "${first}", but there is no such step`);
  });
}
