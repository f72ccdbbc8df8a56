/** A seeded walk through the table of changes. Whatever has happened before, the cluster matches the program after `apply`. */
import { join } from 'node:path';

import { CHANGES, propsOf } from '../../kubeadm/law/changes';
import type { Change, Settings } from '../../kubeadm/law/changes';
import { describeJourney } from '../../lab/describe-journey';
import { write } from '../../lab/files';
import { NODES, RUNBOOKS } from '../../lab/journey';
import { onCall } from '../../lab/on-call';
import { randomNumbers } from '../../support/seed';
import { expectProgram, saveCreatedNodes } from './walk/live-state';

const OWNERS = ['Kubeadm', 'master', 'worker', 'group', 'NodeLocalEndpoint'];
const IN_LAB = CHANGES.filter(({ inLab }) => inLab);
const OF_HOSTS = IN_LAB.filter(({ title }) => /[. ](?:kubelet|healthPort)$/.test(title));
const OF_NODES = IN_LAB.filter(({ key }) => /\.(?:labels|taints|zone|mastersSchedulable)$/.test(key));
const OF_ADDONS = IN_LAB.filter(({ key }) => /\.(?:kubeProxy|coreDns)$/.test(key));
const OF_CONTROL_PLANE = IN_LAB.filter((change) => ![...OF_HOSTS, ...OF_NODES, ...OF_ADDONS].includes(change));
/** What the terminal shows when the first master has a change, and the last one does not. */
const HALFWAY = /(?:etcd|settings|certificate)-master-1: starting/;

const random = randomNumbers();
const pick = <T>(list: readonly T[]): T => list[random(list.length)];

/** Makes each change, or reverts it if the settings have it. */
function toggle(settings: Settings, ...changes: readonly Change[]): Settings {
  const all = {
    ...settings,
    ...Object.fromEntries(changes.map(({ key, value }) => [key, settings[key] === value ? undefined : value])),
  };
  return Object.fromEntries(Object.entries(all).filter(([, value]) => value !== undefined));
}

describeJourney('walk', { judges: ['openssl'] }, (journey, step) => {
  const type = (commands: string) => journey.reader.type(commands);

  function edit(settings: Settings, hasWorker = true): void {
    const props = { ...Object.fromEntries(OWNERS.map((owner) => [owner, propsOf(settings, owner)])), hasWorker };
    write(join(journey.reader.project, 'settings.ts'), `export const settings = ${JSON.stringify(props)} as const;\n`);
  }

  async function interruptAt(shown: RegExp): Promise<void> {
    const output = await journey.reacting([[shown, '\x03']], () => type('trap : INT\n! npx kvorum apply'));
    expect(output).toContain('Interrupted.');
  }

  /** Each move has a title, the settings that it ends with, and what happens before its last `apply`. */
  type Move = (from: Settings) => readonly [title: string, to: Settings, before?: () => Promise<void>];

  const plain =
    (...groups: readonly (readonly Change[])[]): Move =>
    (from) => {
      const changes = groups.map(pick);
      return [`changes ${changes.map(({ title }) => title).join(' and ')}`, toggle(from, ...changes)];
    };

  const revert: Move = (from) => {
    const change = pick(IN_LAB.filter(({ key, value }) => from[key] === value)) ?? pick(IN_LAB);
    return [`changes ${change.title} back`, toggle(from, change)];
  };

  const interrupted =
    (changes: readonly Change[], shown: RegExp, next: readonly Change[] = []): Move =>
    (from) => {
      const [change, other] = [pick(changes), pick(next)];
      const before = async () => {
        edit(toggle(from, change));
        await interruptAt(shown);
      };
      return other === undefined
        ? [`interrupts ${change.title}, and reverts it`, from, before]
        : [`interrupts ${change.title}, and changes ${other.title} instead`, toggle(from, other), before];
    };

  const withoutJournals: Move = (from) => {
    const change = pick(OF_CONTROL_PLANE.filter(({ key }) => key !== 'Kubeadm.certSANs'));
    const before = async () => {
      edit(toggle(from, change));
      await interruptAt(/ok +settings-master-1/);
      await type(`git checkout settings.ts\nrm ${RUNBOOKS}/*.journal kvorum.out/prod/apply.journal`);
      const { code, stdout } = await journey.run('npx kvorum status --json');
      const blamed = JSON.parse(stdout).findings.filter(({ id }) =>
        /^(?:control-plane|master-setting)-differs$/.test(id),
      );
      expect([code, blamed.flatMap(({ hosts }) => hosts).slice(0, 2)]).toEqual([4, ['master-0', 'master-1']]);
    };
    return [`interrupts ${change.title}, and reverts it without the journals`, from, before];
  };

  const workerOff: Move = (from) => {
    const changes = [OF_HOSTS.find(({ key }) => key === 'Kubeadm.kubelet'), pick([...OF_NODES, ...OF_CONTROL_PLANE])];
    const to = toggle(from, ...changes);
    const before = async () => {
      const worker = journey.lab.host('worker-0');
      await worker.powerOff();
      await journey.kubectl('wait node/worker-0 --for=condition=Ready=Unknown --timeout=5m');
      edit(to);
      expect(await journey.run('npx kvorum apply --yes')).toMatchObject({ code: 2 });
      const { stdout: plan } = await journey.run('npx kvorum plan');
      expect(new Set(plan.match(/(?:master|worker)-\d/g))).toEqual(new Set(['worker-0']));
      await worker.powerOn();
      await onCall(journey).healthy();
    };
    return [`changes ${changes.map(({ title }) => title).join(' and ')} while the worker is off`, to, before];
  };

  const workerReturns: Move = (from) => {
    const before = async () => {
      edit(from, false);
      await type('npx kvorum apply');
      await journey.expectNoLeftovers(['worker-0']);
    };
    return ['removes the worker, and adds it again', from, before];
  };

  step('creates a cluster', async () => {
    await journey.boot(...NODES);
    await journey.init();
    journey.useMirrors();
    journey.addProps('...settings.Kubeadm');
    journey.edit(
      [/^/, "import { settings } from './settings.js';\n"],
      ["name: 'master-1',", "name: 'master-1', ...settings.master,"],
      [
        /workers: \[\{ .* \}\],/,
        "...(settings.hasWorker ? { workers: [{ name: 'worker-0', address: '10.0.0.20', group: 'web', ...settings.worker }], groups: { web: settings.group } } : {}),",
      ],
      ['port: 7445,', 'port: 7445, ...settings.NodeLocalEndpoint,'],
    );
    edit({});
    await journey.install();
  });

  step('starts as the program describes it', async () => {
    await saveCreatedNodes(journey);
    await expectProgram(journey, {}, {});
  });

  const moves = [
    plain(OF_CONTROL_PLANE, OF_NODES),
    plain(OF_NODES, OF_ADDONS),
    revert,
    interrupted(OF_CONTROL_PLANE, HALFWAY),
    interrupted(OF_CONTROL_PLANE, HALFWAY, IN_LAB),
    interrupted(OF_HOSTS, /: updated \(/),
    interrupted(OF_ADDONS, /ok +coredns/),
    withoutJournals,
    workerOff,
    workerReturns,
  ];
  let settings: Settings = {};
  let lastJoin: Settings = {};
  for (let number = 1; moves.length > 0; number++) {
    const move = number === 1 ? plain(OF_NODES, OF_HOSTS) : moves.splice(random(moves.length), 1)[0];
    const [title, to, before] = move(settings);
    settings = to;
    if (move === workerReturns) lastJoin = to;
    const workerJoinedWith = lastJoin;
    step(`${number}. ${title}`, async () => {
      await before?.();
      edit(to);
      await type("npx kvorum apply\ngit add --all\ngit commit --quiet --allow-empty -m 'Change the cluster'");
      await expectProgram(journey, to, workerJoinedWith);
    });
  }

  step('works, and has nothing left to do', () => journey.expectWorking());
});
