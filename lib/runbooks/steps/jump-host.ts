import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import type { Procedure } from '../procedure';
import { quoteExpanding } from '../script/quote';
import type { Step } from '../step';
import { extractBashMessages } from '../text';
import source from './jump-host.sh';

const BASH = new BashFile(source);
const MESSAGES = extractBashMessages(source);

/** Gives a procedure that takes machines down a check, before its first step, that none of them is its jump host. */
export function withJumpHostCheck(cluster: RunbookCluster, procedure: Procedure): Procedure {
  const { steps, opening = '', messages = [] } = procedure;
  const disruptive = steps.filter(({ outage }) => outage !== undefined);
  if (disruptive.length === 0) return procedure;
  const outages = disruptive.flatMap(({ hosts, outage, id, kind }) =>
    hosts.map((host) => quoteExpanding(`${host} ${outage} ${id} ${kind}`)),
  );
  const check = BASH.lines('check_jump_host', {
    outages: outages.join(' '),
    last_master: findLastMaster(cluster, steps).join(' '),
    node_addresses: BASH.lines(cluster.parts.itself === undefined ? 'addresses_from_program' : 'addresses_from_api'),
  });
  return {
    ...procedure,
    opening: `${opening}\n${check}`.trimStart(),
    messages: [...messages, ...MESSAGES],
  };
}

/** The master that is taken down last, and the step until which it can be the jump host. Empty unless several are. */
function findLastMaster({ masterNames }: RunbookCluster, steps: readonly Step[]): readonly string[] {
  const turns = masterNames.map((name) =>
    steps.findIndex(({ outage, hosts }) => outage === 'cutoff' && hosts.includes(name)),
  );
  if (turns.filter((turn) => turn > 0).length < 2) return [];
  const last = Math.max(...turns);
  return [masterNames[turns.indexOf(last)]!, steps[last - 1]!.id];
}
