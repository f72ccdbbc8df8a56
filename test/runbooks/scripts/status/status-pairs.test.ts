/** Two faults at once: there is always a next step, and no master is given up for what can be fixed. */
import { sampleOf } from '../../../support/seed';
import { kubeadmShape } from '../../shapes';
import { withoutFixes } from './advised-repairs';
import { CERTIFICATE } from './status-hosts';
import { IS_UPDATING, StoredHosts } from './stored-hosts';

/** A fault of a host, by its address. */
type Fault = (world: StoredHosts, address: string) => void;

const dies = (world: StoredHosts, address: string): void => world.stop(address, 'etcd', 'kube-apiserver');

/** What comes back when it is fixed. */
const MENDED: Readonly<Record<string, Fault>> = {
  'full disk': (world, address) => {
    dies(world, address);
    world.write(address, 'free', '12');
  },
  'wrong clock': (world, address) => {
    dies(world, address);
    world.write(address, 'clock', '99999');
  },
  'ended certificate': (world, address) => {
    dies(world, address);
    world.write(address, CERTIFICATE, 'ends 2020-01-01\n');
  },
  'stopped kubelet': (world, address) => world.stop(address, 'etcd', 'kube-apiserver', 'kubelet'),
  'key that ssh refuses': (world, address) => {
    dies(world, address);
    world.keep(`ssh-${address}`, 'Permission denied (publickey).\n');
  },
};
const LOST: Readonly<Record<string, Fault>> = {
  'no power': (world, address) => world.power(address, false),
  'broken data': dies,
};
const HARMLESS: Readonly<Record<string, Fault>> = {
  'no scheduler': (world, address) => world.stop(address, 'kube-scheduler'),
  'API server that starts': (world, address) => world.write(address, 'silent-api'),
};

const SHAPE = kubeadmShape(3);
const ALL = { ...MENDED, ...LOST, ...HARMLESS };
const PAIRS = Object.keys(ALL).flatMap((one) => Object.keys(ALL).map((other) => [one, other] as const));

test.each(IS_UPDATING ? PAIRS : sampleOf(PAIRS))('%s, and %s', async (one, other) => {
  const world = new StoredHosts(SHAPE);
  try {
    ALL[one]!(world, '10.0.0.1');
    ALL[other]!(world, '10.0.0.2');
    const { code, stdout, stderr } = await world.look();
    const lines = withoutFixes(stdout)
      .split('\n')
      .filter((line) => line.startsWith('!'));
    expect([stderr, lines.length > 0, [4, 5].includes(code!)]).toEqual(['', true, true]);
    const withoutStep = lines.filter(
      (line) => !/(\.\/[\w-]+\.sh[^.:?]*|ssh [\d.]+ '[^']+'.*|ssh [\d.]+ "[^"]+")$/.test(line),
    );
    expect(withoutStep).toEqual([]);
    const [first = ''] = lines;
    const isMended = one in MENDED || other in MENDED;
    expect([first, isMended && /replace-master|recover-quorum/.test(first)]).toEqual([first, false]);
    const isLost = one in LOST && other in LOST;
    expect([stdout, stdout.includes('./recover-quorum.sh')]).toEqual([stdout, isLost]);
  } finally {
    world.end();
  }
});
