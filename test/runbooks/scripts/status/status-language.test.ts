/** status.sh speaks the language of its operator. */
import { kubeadmShape } from '../../shapes';
import { StoredHosts } from './stored-hosts';

const SHAPE = kubeadmShape(3);
let world: StoredHosts;
beforeEach(() => {
  world = new StoredHosts(SHAPE);
  world.power('10.0.0.2', false);
});
afterEach(() => world.end());

const RUSSIAN =
  '! master-2 не отвечает: No route to host. Если он выключен, включите его, и он восстановится в течение пяти минут.';
const ENGLISH =
  '! master-2 does not answer: No route to host. If it is off, power it on and it will recover within five minutes.';

test.each([
  ['a Russian shell', [], { LANG: 'ru_RU.UTF-8' }, RUSSIAN],
  ['--lang ru', ['--lang', 'ru'], {}, RUSSIAN],
  ['any other shell', [], { LANG: 'de_DE.UTF-8' }, ENGLISH],
] as const)('in %s', async (_, args, env, line) => {
  const { stdout, stderr } = await world.look(args, env);
  expect([stderr, stdout]).toEqual(['', expect.stringContaining(line)]);
});
