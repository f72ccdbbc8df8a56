import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import type { FindingType } from '../../core/errors/finding-type';
import { KEEPALIVED } from '../codes';
import { EVERYBODYS_ID } from '../keepalived/vrrp-instance';
import { BALANCER_FILE } from './codes';
import type { ExistingKeepalivedProps, ExistingVrrpInstance, ExistingVrrpScript } from './keepalived-props';
import { asInUse } from './tolerated';

const USUAL_PRIORITY = 100;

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
  if (props.vrrp_instance.slice(0, index).some((other) => other.name === vrrp.name || isSameRouter(other)))
    add(KEEPALIVED.sharedIdInFile, 'name', 'an earlier instance has the same name or id');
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
  if (vrrp.nopreempt === true && vrrp.state !== 'MASTER' && Number.isFinite(lossOnFailure(props, vrrp)))
    add(BALANCER_FILE.neverMoves, 'nopreempt', 'with nopreempt, a weight never moves the address');
  return problems;
}

/** Checks that the configurations of two hosts that share a virtual address match. Reports on the first host's properties. */
export function validatePeer(
  own: ExistingKeepalivedProps,
  other: ExistingKeepalivedProps,
  otherName: string,
): readonly Diagnostic[] {
  return own.vrrp_instance.flatMap((vrrp, i) => {
    const peer = other.vrrp_instance.find((one) =>
      addressesOf(one).some((address) => addressesOf(vrrp).includes(address)),
    );
    if (peer === undefined) return [];
    const gap = (vrrp.priority ?? USUAL_PRIORITY) - (peer.priority ?? USUAL_PRIORITY);
    const loss = gap > 0 ? lossOnFailure(own, vrrp) : lossOnFailure(other, peer);
    const checks = [
      [
        vrrp.virtual_router_id !== peer.virtual_router_id,
        BALANCER_FILE.deafPeers,
        'virtual_router_id',
        `${otherName} has the id ${peer.virtual_router_id}, which differs from this one, so both hosts would hold the address`,
      ],
      [
        passwordOf(vrrp) !== passwordOf(peer),
        BALANCER_FILE.deafPeers,
        'authentication',
        `${otherName} has another password, so both hosts would hold the address`,
      ],
      [gap === 0, KEEPALIVED.equalPriorities, 'priority', `${otherName} has the same priority`],
      [
        loss <= Math.abs(gap),
        BALANCER_FILE.neverMoves,
        'priority',
        `the priority is ${Math.abs(gap)} away from that of ${otherName}, and a failure costs only ${loss}, so the address never moves`,
      ],
    ] as const;
    return checks.flatMap(([isWrong, type, key, message]) =>
      isWrong ? [asInUse(problem(type, `vrrp_instance[${i}].${key}`, message))] : [],
    );
  });
}

/** The priority that an instance loses when all its scripts fail; infinite if it gives up the address, or tracks no scripts. */
function lossOnFailure(props: ExistingKeepalivedProps, { track_script: tracked = [] }: ExistingVrrpInstance): number {
  const weights = tracked.map((line) =>
    Number(/ weight (-?\d+)/.exec(line)?.[1] ?? scriptOf(props, line)?.weight ?? 0),
  );
  return weights.length === 0 || weights.includes(0)
    ? Infinity
    : weights.reduce((sum, weight) => sum + Math.abs(weight), 0);
}

function scriptOf(
  { vrrp_script: scripts = [] }: ExistingKeepalivedProps,
  line: string,
): ExistingVrrpScript | undefined {
  return scripts.find(({ name }) => name === firstWord(line));
}

function passwordOf({ authentication }: ExistingVrrpInstance): string | undefined {
  return authentication?.auth_pass.toString().slice(0, 8);
}

function addressesOf(vrrp: ExistingVrrpInstance): readonly string[] {
  return vrrp.virtual_ipaddress.map(firstWord);
}

function hasIpv6Address(vrrp: ExistingVrrpInstance): boolean {
  return addressesOf(vrrp).some((address) => address.includes(':'));
}

function firstWord(line: string): string {
  return line.split(/[ /]/, 1)[0]!;
}
