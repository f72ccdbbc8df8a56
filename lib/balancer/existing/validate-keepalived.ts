import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import type { FindingType } from '../../core/errors/finding-type';
import { show } from '../../core/errors/format';
import { isIpAddress } from '../../core/values/host';
import { KEEPALIVED } from '../codes';
import { EVERYBODYS_ID } from '../keepalived/vrrp-instance';
import { BALANCER_FILE } from './codes';
import type { ExistingKeepalivedProps, ExistingVrrpInstance } from './keepalived-props';
import type { VrrpRouter } from './vrrp-router';
import { firstWord, routerOf, scriptOf, valueOf } from './vrrp-router';

// The owner of an address always accepts packets for it.
const OWNER_PRIORITY = 255;

/** Validates the configuration of one host. */
export function validateHost(props: ExistingKeepalivedProps): readonly Diagnostic[] {
  const { vrrp_script: scripts = [], vrrp_instance: instances } = props;
  const slow = scripts.flatMap(({ interval = 1, timeout = interval }, i) =>
    timeout > interval
      ? [problem(KEEPALIVED.slowScript, `vrrp_script[${i}].timeout`, 'the timeout is longer than the interval')]
      : [],
  );
  return [...slow, ...instances.flatMap((_, i) => validateInstance(props, i))];
}

function validateInstance(props: ExistingKeepalivedProps, index: number): readonly Diagnostic[] {
  const vrrp = props.vrrp_instance[index]!;
  const {
    virtual_router_id: id,
    unicast_src_ip: own = '',
    unicast_peer: peers = [],
    track_script: tracked = [],
    extra = [],
  } = vrrp;
  const router = routerOf(props, vrrp);
  const problems: Diagnostic[] = [];
  const add = (type: FindingType, key: string, message: string, fix?: string): void =>
    void problems.push(problem(type, `vrrp_instance[${index}].${key}`, message, fix === undefined ? {} : { fix }));
  if (id === EVERYBODYS_ID)
    add(
      KEEPALIVED.everybodysId,
      'virtual_router_id',
      'the virtual router id is 51, as in most tutorials, and may collide with another cluster',
      'make sure that nobody else in the subnet uses it, or change it on all hosts at once',
    );
  if (vrrp.interface === undefined && own === '')
    add(KEEPALIVED.noInterface, 'interface', 'the instance has no interface', 'add interface');
  if (peers.includes(own)) add(KEEPALIVED.badPeers, 'unicast_peer', 'the host is among its own peers');
  if (addressesOf(vrrp).some((address) => address === own || peers.includes(address)))
    add(KEEPALIVED.addressTaken, 'virtual_ipaddress', 'the virtual address is already used by a host');
  const isSameRouter = (other: ExistingVrrpInstance): boolean =>
    other.virtual_router_id === id &&
    other.interface === vrrp.interface &&
    hasIpv6Address(other) === hasIpv6Address(vrrp);
  const earlier = props.vrrp_instance.slice(0, index);
  if (earlier.some(({ name }) => name === vrrp.name))
    add(
      KEEPALIVED.sharedIdInFile,
      'name',
      `the instance ${vrrp.name} is defined twice`,
      'rename one; if they are for different hosts, give each host its own file',
    );
  else if (earlier.some(isSameRouter))
    add(
      KEEPALIVED.sharedIdInFile,
      'name',
      `an earlier instance on the same interface also has the virtual router id ${id}`,
    );
  if (tracked.length === 0 && !extra.some((line) => /^track_(?:process|file)/.test(line)))
    add(
      KEEPALIVED.noTrack,
      'track_script',
      'the address stays on this host when its balancer fails',
      'add a vrrp_script, and name it in track_script',
    );
  tracked.forEach((line, i) => {
    if (scriptOf(props, line) === undefined)
      add(
        KEEPALIVED.unknownScript,
        `track_script[${i}]`,
        `there is no script ${firstWord(line)}`,
        'add the vrrp_script, or correct the name',
      );
  });
  if (vrrp.nopreempt === true && vrrp.state !== 'MASTER' && Number.isFinite(router.loss))
    add(BALANCER_FILE.neverMoves, 'nopreempt', 'with nopreempt, a weight never moves the address');
  const addAddress = (key: string, line: string): void => {
    const message = addressProblem(line, key.startsWith('unicast_peer'));
    if (message !== undefined) add(BALANCER_FILE.invalidAddress, key, message);
  };
  vrrp.virtual_ipaddress.forEach((line, i) => addAddress(`virtual_ipaddress[${i}]`, line));
  peers.forEach((line, i) => addAddress(`unicast_peer[${i}]`, line));
  if (own !== '') addAddress('unicast_src_ip', own);
  if (dropsPackets(props, vrrp, router))
    add(
      BALANCER_FILE.strictMode,
      'virtual_ipaddress',
      'in strict mode, keepalived drops all packets to the virtual address',
    );
  return problems;
}

function addressProblem(line: string, isPeer: boolean): string | undefined {
  const [first = '', second = ''] = line.replaceAll('"', '').split(' ');
  const [address = '', prefix = '0'] = first.split('/');
  // An IPv6 address may have a zone.
  if (!isIpAddress(address.split('%', 1)[0]!)) return `${show(address)} is not an IP address, so keepalived skips it`;
  const longest = address.includes(':') ? 128 : 32;
  if (!/^\d+$/.test(prefix) || Number(prefix) > longest)
    return `the prefix length ${show(prefix)} is not a number from 0 to ${longest}`;
  return isPeer && isIpAddress(second) ? `${second} is ignored, because each peer needs its own line` : undefined;
}

function dropsPackets(props: ExistingKeepalivedProps, { extra }: ExistingVrrpInstance, router: VrrpRouter): boolean {
  // Strict mode resets `accept` in VRRP 2. `vrrp_iptables` without a chain turns the firewall rules off.
  const accepts = router.version === 3 && valueOf(extra, 'accept') !== undefined;
  const hasFirewall = valueOf(props.global_defs, 'vrrp_iptables') !== '';
  return router.isStrict && router.priority !== OWNER_PRIORITY && !accepts && hasFirewall;
}

function addressesOf(vrrp: ExistingVrrpInstance): readonly string[] {
  return vrrp.virtual_ipaddress.map(firstWord);
}

function hasIpv6Address(vrrp: ExistingVrrpInstance): boolean {
  return addressesOf(vrrp).some((address) => address.includes(':'));
}
