// `ssh` and `kubectl` for machines of the fake cloud that never boot. Each running master has a ready API server.
// Usage: machines.cjs ssh|kubectl ARGUMENT..., with the cloud's state in WORLD, and the files of the kubectl stub in MOCKS.
const { spawnSync } = require('node:child_process');
const { appendFileSync, existsSync, readFileSync, rmSync, writeFileSync } = require('node:fs');
const { join } = require('node:path');

const [program, ...args] = process.argv.slice(2);
const at = (file) => join(process.env.MOCKS, file);
const world = existsSync(process.env.WORLD) ? JSON.parse(readFileSync(process.env.WORLD, 'utf8')) : {};
const machines = Object.values(world.resources ?? {})
  .filter(({ kind }) => kind === 'Instance')
  .map(({ name, status, networkInterfaces: [{ primaryV4Address }] }) => ({
    host: name.replace(/^prod-/, ''),
    isRunning: status === 'RUNNING',
    address: primaryV4Address.address,
    publicAddress: primaryV4Address.oneToOneNat?.address,
  }));
const findRunning = (key, value) => machines.find((one) => one.isRunning && one[key] === value);

function exit(code, message) {
  if (message !== undefined) process.stderr.write(`${message}\n`);
  process.exit(code);
}

/** With SLOW_BOOT, the first logins after the start of a machine time out. */
function isBooting() {
  if (process.env.SLOW_BOOT === undefined || !world.journal.at(-1).startsWith('Start Instance')) return false;
  appendFileSync(at('logins'), '.');
  return readFileSync(at('logins')).length <= 2;
}

/** The machine that a login reaches. Private addresses are reachable only through another machine. */
function logIn() {
  const option = (name) => args.find((word) => word.startsWith(`${name}=`))?.slice(name.length + 1);
  const [address, proxy] = [args.at(-2), option('ProxyCommand')];
  const entry = proxy === undefined ? (option('HostName') ?? address) : /HostName=([\d.]+)/.exec(proxy)[1];
  const first = findRunning('publicAddress', entry);
  if (first === undefined || isBooting()) exit(255, `ssh: connect to host ${entry} port 22: Connection timed out`);
  if (args[args.indexOf('-l') + 1] !== 'ops') exit(255, 'Permission denied (publickey).');
  if (proxy === undefined) return first;
  return findRunning('address', address) ?? exit(255, 'Connection timed out during banner exchange');
}

function ssh() {
  if (args.includes('-G')) return;
  const { host } = logIn();
  const command = args.at(-1);
  if (command === 'true') return;
  process.stdout.write('\n--- kvorum ---\n');
  // The lock against other runs lasts until the input ends.
  if (command.endsWith('sudo -n bash -s; fi')) {
    process.stdout.write('held\n');
    return void process.stdin.resume();
  }
  const input = readFileSync(0, 'utf8');
  const api = /curl .* https:\/\/([\d.]+):6443\/readyz --noproxy \1$/.exec(command)?.[1];
  const seconds = /sudo -n bash -s (\d+)/.exec(command)?.[1];
  if (api !== undefined) exit(input.includes('BEGIN CERTIFICATE') && findRunning('address', api) ? 0 : 7);
  if (command.includes('/dev/tcp/')) return void process.stdout.write('124\n');
  if (seconds === undefined || !input.includes('xfs_growfs')) {
    appendFileSync(process.env.UNKNOWN_COMMANDS, `ssh ${command}\n`);
    exit(127);
  }
  if (seconds !== '0') appendFileSync(at('steps'), `${world.journal.length} grow ${host}\n`);
}

function kubectl() {
  writeFileSync(at('nodes'), machines.map(({ host }) => host).join(' '));
  for (const { host, isRunning } of machines) {
    if (isRunning) rmSync(at(`down-${host}`), { force: true });
    else writeFileSync(at(`down-${host}`), '');
  }
  if (/^(drain|uncordon)$/.test(args[1]))
    appendFileSync(at('steps'), `${world.journal.length} ${args[1]} ${args[2]}\n`);
  exit(spawnSync(at('kubectl-stub'), args, { stdio: 'inherit' }).status);
}

({ ssh, kubectl })[program]();
