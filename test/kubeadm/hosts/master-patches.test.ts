/** The kubeadm patches that init.sh and join.sh write on a master that is a folder, with a stub for kubeadm. */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';
import type { MultiMasterClusterProps } from 'kvorum';
import type { KubeadmProps } from 'kvorum/kubeadm';
import { Operation } from 'kvorum/operations';

import { skipWithout } from '../../judges/shared';
import { write } from '../../lab/files';
import { textOf } from '../../machine/machines';
import { planOf } from '../../runbooks/plan-of';
import { kubeadmShape, mastersAlone } from '../../runbooks/shapes';
import { freshFolder } from '../../support/folders';
import { hosts, kubeadm, lab, masters, WORKERS } from '../clusters';

skipWithout({ linux: true });

const ETCD = 'etcd-existing+json.json';
const DNS = 'corednsdeployment-spread.json';
// For the first two calls, the old etcd still runs next to the new one.
const PGREP = `#!/bin/bash
echo >> "$0.calls"
count=2
[[ " $* " != *' -o '* ]] || count=1
{
  [ "$(wc -l < "$0.calls")" -gt 2 ] || echo 'etcd --name=master01'
  echo 'etcd --name=master01 --initial-cluster-state=existing'
} | grep --max-count=$count -E -e "\${!#}"`;
const root = freshFolder();

/** Runs a script, and returns each call of kubeadm with the patches that it finds, and the patches at the end. */
function run(
  host: string,
  name: 'init' | 'join',
  props: Partial<KubeadmProps> = {},
  change: Partial<MultiMasterClusterProps> = {},
) {
  const machine = lab(ClusterApp.forTesting(), kubeadm(props), change).machine(host);
  const patches = join(root(), 'etc/kvorum/patches');
  const files = {
    'script.sh': textOf(machine.toButane(), `/etc/kvorum/${name}.sh`)!.replace(
      /\/(?:etc|var|proc|usr)\//g,
      (path) => `${root()}${path}`,
    ),
    // Before kubeadm has run, only a joining host finds an API server.
    'usr/bin/curl': `#!/bin/sh\n[ ${name} = join ] || [ -e ${root()}/ran ]\n`,
    'usr/bin/kubeadm': `#!/bin/sh\ntouch ${root()}/ran\necho "kubeadm $(echo "$*" | sed 's/ --.*//'):" $(ls ${patches})\n`,
    ...Object.fromEntries(['kubectl', 'sleep', 'sync', 'systemctl'].map((one) => [`usr/bin/${one}`, '#!/bin/sh\n'])),
    'usr/bin/pgrep': PGREP,
    'etc/kvorum/pki/ca.crt': '',
    'etc/kvorum/patches/.keep': '',
    'etc/kubernetes/pki/ca.crt': '',
  };
  for (const [path, text] of Object.entries(files)) write(join(root(), path), text, 0o755);
  const { stdout } = spawnSync('sh', [join(root(), 'script.sh')], { encoding: 'utf8' });
  return { calls: stdout.match(/(?<=^kubeadm ).*/gm), patches: readdirSync(patches).filter((one) => one !== '.keep') };
}

describe('the patch that keeps an etcd without data from starting a new cluster', () => {
  it('reaches the manifest of the first master once the cluster exists', () => {
    write(join(root(), 'etc/kvorum/patches', ETCD), 'of an earlier installation');
    expect(run('master01', 'init').calls).toEqual([`init: ${DNS}`, `init phase etcd local: ${DNS} ${ETCD}`]);
  });

  it('is in effect only once the old etcd has ended, although the API server is ready before', () => {
    run('master01', 'init');
    expect(readFileSync(join(root(), 'usr/bin/pgrep.calls'), 'utf8')).toBe('\n'.repeat(3));
  });

  it('stays if kubeadm init runs again on a member that has data', () => {
    for (const path of [`etc/kvorum/patches/${ETCD}`, 'var/lib/etcd/member/wal/0.wal', 'var/lib/kvorum/begun-init']) {
      write(join(root(), path), '');
    }
    expect(run('master01', 'init').calls![0]).toBe(`init: ${DNS} ${ETCD}`);
  });

  it('is on a master that has joined, for its upgrades', () => {
    expect(run('master02', 'join')).toEqual({ calls: [`join: ${DNS}`], patches: [DNS, ETCD] });
  });

  it('is not on a worker', () => {
    expect(run('worker01', 'join')).toEqual({ calls: ['join:'], patches: [] });
  });

  it("is written before each upgrade of a master with etcd, but not into the user's own folder", () => {
    const count = (patches: string, shape = kubeadmShape(3)): number =>
      planOf(Operation.upgradeKubernetes({ to: '1.35.1', patches }), shape).steps.filter(({ commands }) =>
        /etcd-existing\+json.*kubeadm upgrade/.test(JSON.stringify(commands)),
      ).length;
    expect([count('/etc/kvorum/patches'), count('/etc/kvorum/patches', mastersAlone(3)), count('/srv/a')]).toEqual([
      3, 0, 0,
    ]);
  });
});

describe('the patch that spreads CoreDNS', () => {
  const taints = [{ key: 'example.org/gpu', effect: 'NoSchedule' }] as const;
  it.each([
    ['is written for one master and a worker', {}, WORKERS, true],
    ['is left out for one host', {}, [], false],
    ['is left out if the other host has a taint', {}, [{ ...WORKERS[0]!, taints }], false],
    ['is left out without CoreDNS', { coreDns: false }, WORKERS, false],
  ])('%s', (_, props, workers, isWritten) => {
    const change = { replicas: 1, infrastructure: hosts({ masters: masters(1), workers }) } as const;
    expect(run('master01', 'init', props, change).patches).toEqual(isWritten ? [DNS, ETCD] : [ETCD]);
  });
});
