/** A join restores the rights that it needs, and says why it is waiting. */
import { Operation } from 'kvorum/operations';

import { planOf } from '../plan-of';
import { hosts, kubeadmShape } from '../shapes';
import { onlySteps } from './only-steps';
import { StubHosts } from './stub-hosts';

const DENIED = '"Failed while requesting a signed certificate from the control plane" err="forbidden"';
const JOURNAL = [DENIED, '"Unable to register node" err="system:anonymous"'].map(
  (error) => `E0108 10:00:00.000000 7 kubelet.go:1] ${error}\n`,
);

let world: StubHosts;
beforeEach(() => (world = new StubHosts(hosts(3))));
afterEach(() => world.end());

test("while kubeadm waits, the terminal shows the kubelet's error; the bindings were restored before", async () => {
  world.knowMembers(hosts(2));
  world.keep('nodes', 'master-3 10.0.0.3\n');
  world.remove('disks/10.0.0.3/etcd');
  world.write('10.0.0.3', 'journal-kubelet', JOURNAL.join(''));
  world.override('kubectl', `'config view -o '*) echo https://api:6443 ;;`);
  world.override(
    'kubeadm',
    `'token create '* | 'certs certificate-key' | 'init phase upload-certs '*) echo word ;;
    'join '*)
      cp "$LAB/reconciled" "$LAB/reconciled-before"
      until [ -e "$LAB/seen" ]; do command sleep 0.1; done
      touch "$DISK/etcd"
      echo "a2, started, master-3, https://10.0.0.3:2380, https://10.0.0.3:2379, false" >> "$LAB/members" ;;`,
  );
  // Progress lines follow the real clock.
  const script = onlySteps(planOf(Operation.replaceMaster(), kubeadmShape(3)).script(), /^join$/)
    .replace('join_master 900', 'join_master 5')
    .replace('"$2" -ge 45', '"$2" -ge 1');
  const typed = {
    after: `      the last error of the kubelet: ${DENIED}\n`,
    line: '',
    meanwhile: () => world.keep('seen', ''),
  };
  expect(await world.run(script, ['--dead', 'master-3'], typed, { KVORUM_PROGRESS_SECONDS: '1' })).toMatchObject({
    code: 0,
  });
  expect(world.find('reconciled-before')!.match(/(?<=^metadata: \{name: 'kubeadm:)[a-z-]+/gm)).toEqual([
    ...['kubelet-bootstrap', 'node-autoapprove-bootstrap', 'node-autoapprove-certificate-rotation'],
  ]);
});
