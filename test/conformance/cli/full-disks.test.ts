/** The commands on a real disk that is full or read-only. */
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { GROUP } from '../../existing/samples';
import { describeConformance } from '../../judges/shared';
import { checkout, run } from '../../package/built';
import { freshFolder } from '../../support/folders';

const PROGRAM = `
const { ClusterApp, ExistingHosts, MultiMasterCluster } = require('kvorum');
const { Cni, Deckhouse, DeckhouseRelease } = require('kvorum/deckhouse');
const app = new ClusterApp();
new MultiMasterCluster(app, 'prod', {
  replicas: 1,
  distribution: new Deckhouse({
    release: DeckhouseRelease.V1_76,
    cni: Cni.cilium(),
    masters: { schedulable: true },
    deckhouse: { releaseChannel: 'Stable', logLevel: 'Info' },
  }),
  infrastructure: new ExistingHosts({ masters: [{ name: 'master-0', address: '192.0.2.10', bootstrapped: true }] }),
});
app.synth();
`;

// The namespace has no network, so a script cannot reach any host.
const PRELUDE = `
set -e
kvorum() { node '${join(checkout, 'build/cli/main.js')}' "$@"; }
fill() { cat /dev/zero > "$1/filler" 2> /dev/null || true; }
protect() { mount -o remount,ro "$1"; }
adopt() { cp ../main.js . && echo 'app: node main.js' > cdk8s.yaml && node main.js && kvorum accept --adopt; } &> /dev/null
edit() { sed -i s/Info/Error/ main.js; }
mount -t tmpfs -o size=16m none disk
mount -t tmpfs -o size=2m none temporary
export TMPDIR=$PWD/temporary
cd disk
`;

describeConformance('a disk that cannot be written', { linux: true, root: true }, () => {
  const folder = freshFolder();

  function outcomeOf(script: string) {
    for (const name of ['disk', 'temporary', 'node_modules']) mkdirSync(join(folder(), name));
    symlinkSync(checkout, join(folder(), 'node_modules/kvorum'));
    writeFileSync(join(folder(), 'main.js'), PROGRAM);
    writeFileSync(join(folder(), 'group.yaml'), GROUP);
    return run('unshare', ['--mount', '--net', 'bash', '-c', PRELUDE + script], folder());
  }

  describe.each([
    ['fill', 'the disk is full'],
    ['protect', 'the disk is read-only'],
  ])('%s', (damage, cause) => {
    it.each(['init a/b', 'import ../group.yaml --into a/b', 'secrets init a/b'])('%s names it', (command) => {
      const { status, stdout, stderr } = outcomeOf(`${damage} .; kvorum ${command}`);
      expect([status, stdout, stderr]).toEqual([1, '', expect.stringContaining(cause)]);
    });

    it('run names it, and uses the last output', () => {
      const { status, stderr } = outcomeOf(`adopt; edit; ${damage} .; kvorum run`);
      expect([status, stderr]).toEqual([0, expect.stringMatching(`the synth fails: .*${cause}`)]);
    });

    it.each(['plan', 'status'])('%s names the temporary folder', (command) => {
      const { status, stderr } = outcomeOf(`adopt; ${damage} "$TMPDIR"; kvorum ${command}`);
      expect([status, stderr]).toEqual([
        1,
        expect.stringMatching(`kvorum: .*/temporary cannot be written to: ${cause}.*\n$`),
      ]);
    });
  });

  it.each(['', '--ordinary'])('accept %s reports no success if the lock does not fit', (option) => {
    // One page is left, for the file that excludes other commands.
    const script = `adopt; edit; node main.js &> /dev/null; echo > page; fill .; rm page; kvorum accept ${option}`;
    const { status, stdout, stderr } = outcomeOf(script);
    expect([status, stdout, stderr]).toEqual([
      1,
      '',
      expect.stringContaining('lock.json cannot be written: the disk is full'),
    ]);
  });
});
