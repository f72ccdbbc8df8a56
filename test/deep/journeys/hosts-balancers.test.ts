/** The load balancers of the overview example, from its unchanged Ignition files, under podman. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';

import { must, until } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { publishBalancerImages } from '../../lab/balancer-images';
import { startDaemon } from '../../lab/daemon';
import { link, write } from '../../lab/files';
import type { Host } from '../../lab/host';
import { createIgnitionDisk } from '../../lab/ignition-disk';
import { HALF_AN_HOUR, Lab } from '../../lab/lab';
import { inNamespace, ip } from '../../lab/network';
import { checkout } from '../../package/built';
import { inSequence } from '../../support/steps';

const VIRTUAL_IP = '10.0.0.100';
const MASTERS = ['10.0.0.10', '10.0.0.11', '10.0.0.12'];
const CARD = 'enp1s0';
const TWO_MINUTES = 120_000;

const lab = Lab.forSuite('hosts-balancers', '10.0.0');
const hosts = [lab.host('lb-0'), lab.host('lb-1')];
const WITHOUT_CURL = hosts[1]!;

/** It stands in for the API servers. It never ends the response to /watch, and fails while the file `unhealthy` exists. */
const API_SERVER = `
const pem = fs.readFileSync('api.pem');
function answer(request, response) {
  if (fs.existsSync('unhealthy')) response.statusCode = 500;
  if (request.url === '/watch') response.write('event\\n');
  else response.end('ok');
}
for (const address of process.argv.slice(1)) https.createServer({ key: pem, cert: pem }, answer).listen(6443, address);
`;

async function startApiServers(): Promise<void> {
  const { namespace } = lab.network;
  for (const address of MASTERS) await ip(`-n ${namespace} address add ${address}/24 dev br0`);
  const request = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=api -keyout - -out -';
  write(join(lab.folder, 'api.pem'), await must(judge('openssl'), request.split(' ')));
  const server = inNamespace(namespace, process.execPath, '--eval', API_SERVER, ...MASTERS);
  startDaemon('ip', server, join(lab.folder, 'api.log'));
}

/** The lab has no DHCP server and no docker.io, so the disk gets the address and a mirror. */
async function boot(host: Host, address: string): Promise<void> {
  host.create({ address, assignsAddress: false, cards: [CARD, 'enp0s3'] });
  const config = join(lab.home, `kvorum.out/hosts/${host.name}/${host.name}.ign`);
  await createIgnitionDisk(lab.network, host, { config, runtime: 'podman' });
  const put = (path: string, text: string): void => write(join(host.disk, 'etc', path), text);
  put('systemd/network/lab.network', `[Match]\nName=${CARD}\n[Network]\nAddress=${address}/24\n`);
  link(
    join(host.usr, 'lib/systemd/system/multi-user.target.wants/systemd-networkd.service'),
    '../systemd-networkd.service',
  );
  const mirror = `[[registry.mirror]]\nlocation = "${lab.network.gateway}:5000"\ninsecure = true\n`;
  put('containers/registries.conf.d/lab.conf', `[[registry]]\nlocation = "docker.io"\n${mirror}`);
  // The health check has one way with the host's curl, and one without.
  if (host === WITHOUT_CURL) link(join(host.usr, 'bin/curl'), '/nonexistent');
  await host.powerOn();
}

const succeeds = async (host: Host, command: string): Promise<boolean> =>
  (await host.exec(`if { ${command}; } > /dev/null 2>&1; then echo yes; fi`)) !== '';
const holds = (host: Host): Promise<boolean> => succeeds(host, `ip address show ${CARD} | grep -F ${VIRTUAL_IP}/`);
const waitFor = (host: Host, command: string): Promise<void> =>
  until(`${host.name}: ${command}`, () => succeeds(host, command), TWO_MINUTES).catch(async (cause: Error) => {
    throw new Error(`${cause.message}\n${await host.exec('journalctl --boot --lines 40')}`, { cause });
  });
const curl = (path: string): string => `curl --silent --insecure --no-buffer https://${VIRTUAL_IP}:6443${path}`;

/** Waits until exactly one of these hosts has the virtual IP, and a request through it succeeds. */
async function waitForHolder(candidates: readonly Host[] = hosts): Promise<Host> {
  const holders: Host[] = [];
  const serves = async (): Promise<boolean> => {
    holders.length = 0;
    for (const host of hosts) if (host.pid !== undefined && (await holds(host))) holders.push(host);
    if (holders.length !== 1 || !candidates.includes(holders[0]!)) return false;
    return (await lab.run(`${curl('/version')} --max-time 2`)).stdout === 'ok';
  };
  await until(`${candidates.map(({ name }) => name).join(' or ')} serves the virtual IP`, serves, TWO_MINUTES);
  return holders[0]!;
}

/** Waits until both hosts could hold the virtual IP, and returns the one that does, and then the other. */
async function waitForBoth(): Promise<readonly [Host, Host]> {
  const state = "journalctl --boot --unit keepalived | grep -o 'Entering [A-Z]* STATE' | tail -1";
  for (const host of hosts) await waitFor(host, `grep 0 /run/kvorum-keepalived/health && ${state} | grep -v FAULT`);
  const holder = await waitForHolder();
  return [holder, hosts.find((host) => host !== holder)!];
}

describeConformance(
  "the overview's load balancers",
  {
    judges: [
      'haproxy',
      'keepalived',
      'ignition-2.14',
      'debootstrap',
      'docker-registry',
      'busybox',
      'skopeo',
      'openssl',
      'ssh',
    ],
  },
  () => {
    const inOrder = inSequence();
    const step = (title: string, body: () => Promise<void>): void => inOrder(title, body, HALF_AN_HOUR);
    /** The body must move the address, so that its second run is on the other host. */
    const stepOnEach = (title: string, body: (holder: Host, other: Host) => Promise<void>): void =>
      step(title, async () => {
        const [first, second] = await waitForBoth();
        await body(first, second);
        expect((await waitForBoth())[0]).toBe(second);
        await body(second, first);
      });

    beforeAll(async () => {
      await lab.up([]);
      await publishBalancerImages(lab);
      await startApiServers();
      await must(process.execPath, [join(checkout, 'scripts/run-example.mjs')], { cwd: lab.home });
    }, HALF_AN_HOUR);
    afterAll(() => lab.down());

    step('serve the virtual IP after their first boot, with images that have no curl', async () => {
      for (const [i, host] of hosts.entries()) await boot(host, `10.0.0.2${i}`);
      const [holder] = await waitForBoth();
      expect(await holder.exec('podman exec keepalived sh -c "command -v curl || echo none"')).toBe('none\n');
      expect(await holder.exec('systemctl show --value --property NRestarts keepalived')).toBe('0\n');
    });

    step('restart haproxy without waiting for an open connection', async () => {
      const [holder] = await waitForBoth();
      const watch = lab.run(curl('/watch'));
      await waitFor(holder, `ss -Htn state established src ${VIRTUAL_IP}:6443 | grep .`);
      await holder.exec('systemctl restart haproxy');
      await watch;
      const journal = await holder.exec('journalctl --unit haproxy');
      expect(journal).toContain('Exiting Master process');
      // haproxy reports a soft stop, and podman a container that has not stopped in time.
      expect(journal).not.toMatch(/Proxy \S+ stopped|soft-stop|SIGKILL/);
    });

    stepOnEach(
      "move the address when haproxy cannot start, and show haproxy's message in its journal",
      async (holder, other) => {
        await holder.exec('echo no-such-keyword >> /etc/haproxy/haproxy.cfg; podman kill haproxy');
        await waitForHolder([other]);
        await waitFor(holder, `journalctl --unit haproxy | grep "unknown keyword 'no-such-keyword'"`);
        const checks = await holder.exec('journalctl --unit keepalived-health --output cat');
        expect(checks).toMatch(holder === WITHOUT_CURL ? /HTTP status: none/ : /not healthy: curl: /);
        await holder.exec("sed -i '$d' /etc/haproxy/haproxy.cfg");
      },
    );

    stepOnEach('move the address when haproxy hangs', async (holder, other) => {
      const processes = (await holder.exec('pgrep -d " " -x haproxy')).trim();
      await holder.exec(`kill -STOP ${processes}`);
      await waitForHolder([other]);
      await holder.exec(`kill -CONT ${processes}`);
    });

    step('release the address while no API server is healthy', async () => {
      await waitForBoth();
      write(join(lab.folder, 'unhealthy'), '');
      for (const host of hosts) {
        await waitFor(host, 'journalctl --unit keepalived-health --lines 1 | grep ": 503$"');
        await until(`${host.name} does not hold the address`, async () => !(await holds(host)), TWO_MINUTES);
      }
      rmSync(join(lab.folder, 'unhealthy'));
    });

    step('start new containers when podman is killed', async () => {
      const [holder] = await waitForBoth();
      for (const name of ['haproxy', 'keepalived']) {
        const before = (await holder.exec(`pgrep -ox ${name}`)).trim();
        await holder.exec(`systemctl kill --kill-whom=main --signal=KILL ${name}`);
        await waitFor(holder, `pgrep -ox ${name} | grep -vx ${before}`);
      }
    });

    step('move the address when nothing checks haproxy', async () => {
      const [holder, other] = await waitForBoth();
      await holder.exec('systemctl stop keepalived-health');
      await waitForHolder([other]);
      await holder.exec('systemctl restart keepalived');
    });

    step('move the address when a host reboots, and serve it there again afterwards', async () => {
      const [holder, other] = await waitForBoth();
      const { pid } = holder;
      await holder.exec('systemd-run --quiet --on-active=1 --timer-property=AccuracySec=1ms systemctl reboot');
      await until(`${holder.name} is back`, () => holder.pid !== undefined && holder.pid !== pid, TWO_MINUTES);
      expect((await waitForBoth())[0]).toBe(other);
      await other.powerOff();
      await waitForHolder([holder]);
    });

    step('serve again after a power cut of both, without the registry', async () => {
      for (const host of hosts) await host.powerOff();
      rmSync(join(lab.folder, 'servers/docker'), { recursive: true });
      for (const host of hosts) await host.powerOn();
      await waitForBoth();
    });
  },
);
