/** What status.sh concludes about a node's firewall and bridge, compared with what the kernel does to packets. */
import { dirname, join } from 'node:path';

import { restoreNode } from '../../../lib/kubeadm/runbooks/host-state/node';
import { FIND_DROP_POLICIES, LIST_STALE_ADDRESSES } from '../../../lib/runbooks/status/questions/questions';
import verdicts from '../../../lib/runbooks/status/verdicts/firewall.sh';
import { must } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';

const nft = (hook: string, rules = '', more = ''): string =>
  `nft -f - <<< 'table inet filter { ${more} chain ${hook} { type filter hook ${hook} priority 0; policy drop; ${rules} }; }'`;

const iptables = (chains: readonly string[], ...rules: readonly string[]): string =>
  [...chains.map((chain) => `-N ${chain}`), ...rules].map((rule) => `iptables ${rule}`).join('\n');

const KUBE_PROXY = iptables(
  ['KUBE-FORWARD'],
  '-A FORWARD -m comment --comment "kubernetes forwarding rules" -j KUBE-FORWARD',
  '-A KUBE-FORWARD -m mark --mark 0x4000/0x4000 -j ACCEPT',
  '-A KUBE-FORWARD -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT',
);
const DOCKER = iptables(
  ['DOCKER-USER'],
  '-P FORWARD DROP',
  '-A FORWARD -j DOCKER-USER',
  '-A DOCKER-USER -j RETURN',
  '-A FORWARD -o docker0 -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT',
  '-A FORWARD -i docker0 ! -o docker0 -j ACCEPT',
);
const UFW = iptables(
  ['ufw-before-forward', 'ufw-before-input', 'ufw-user-input'],
  ...['FORWARD', 'INPUT'].flatMap((chain) => {
    const own = `ufw-before-${chain.toLowerCase()}`;
    return [
      `-P ${chain} DROP`,
      `-A ${chain} -j ${own}`,
      `-A ${own} -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT`,
      `-A ${own} -p icmp --icmp-type 8 -j ACCEPT`,
    ];
  }),
  '-A ufw-before-input -i lo -j ACCEPT',
  '-A ufw-before-input -p udp --sport 67 --dport 68 -j ACCEPT',
  '-A ufw-before-input -j ufw-user-input',
  '-A ufw-user-input -p tcp -m multiport --dports 22,8000:9000 -j ACCEPT',
);
const FLANNEL = iptables(
  ['FLANNEL-FWD'],
  '-A FORWARD -m comment --comment "flanneld forward" -j FLANNEL-FWD',
  '-A FLANNEL-FWD -s 10.244.0.0/16 -j ACCEPT',
  '-A FLANNEL-FWD -d 10.244.0.0/16 -j ACCEPT',
);
const ESTABLISHED = 'ct state established,related accept;';

/** The real verdict, with what status.sh gives it. It prints the chain of each finding, and runs its advice. */
const FOLLOW_ADVICE = `
declare -A answers=()
host=node masters=node workers=peer network=flannel
output=$(find_drop_policies 2> /dev/null || true)
while read -r key value; do answers[node $key]=$value; done <<< "$output"
lines_of() { sed -n "s/^$2 //p" <<< "$output"; }
address_of() { if [ "$1" = node ]; then echo 192.0.2.1; else echo 192.0.2.2; fi; }
at() { echo "$2"; }
found() { sh -ec "\${!#}"; }
set_subject() { echo "$1"; }
RANK_NODE=0
${verdicts}
check_firewall`;

describeConformance('a node with flannel', { root: true, judges: ['nft', 'iptables'] }, () => {
  async function onNode(...lines: readonly string[]): Promise<readonly string[]> {
    const script = [`. ${join(__dirname, 'two-nodes.sh')}`, ...lines].join('\n');
    const env = { PATH: [dirname(judge('nft')), dirname(judge('iptables')), process.env.PATH].join(':') };
    return (await must('unshare', ['--net', '--mount', 'bash', '-ec', script], { env })).trimEnd().split('\n');
  }
  const check = (...setup: readonly string[]): Promise<readonly string[]> =>
    onNode(
      ...setup,
      'try_traffic',
      FIND_DROP_POLICIES,
      FOLLOW_ADVICE,
      'try_traffic',
      'find_drop_policies 2> /dev/null || true',
    );

  const FORWARD = 'nft/inet/filter/forward';
  it.each([
    ['an empty chain of nftables', [nft('forward')], [FORWARD]],
    ["nftables, although flannel's own chain accepts it", [nft('forward'), FLANNEL], [FORWARD]],
    [
      'nftables with rules for other traffic',
      [
        nft(
          'forward',
          'ct state vmap { established : accept, invalid : drop }; iifname "wg0" accept; ' +
            'ip saddr { 10.8.0.0/24, 10.245.0.0/16 } accept; tcp dport 443 accept comment "not for cni0";',
        ),
      ],
      [FORWARD],
    ],
    [
      'nftables without the port of the tunnel',
      [nft('input', `${ESTABLISHED} iif lo accept; tcp dport 22 accept;`)],
      ['nft/inet/filter/input'],
    ],
    ["Docker without flannel's rules", [DOCKER, KUBE_PROXY], ['iptables/ip/filter/FORWARD']],
    ['ufw without the port of the tunnel', [UFW, FLANNEL], ['iptables/ip/filter/INPUT']],
    ['the legacy backend', ['iptables-legacy -P FORWARD DROP', FLANNEL], ['iptables-legacy/ip/filter/FORWARD']],
  ])('the chain is named, and its advice lets Pod traffic pass: %s', async (_, setup, chains) => {
    expect(await check(...setup)).toEqual(['dropped', ...chains, 'passes']);
  });

  it.each([
    ['no firewall', []],
    ['Docker', [DOCKER, KUBE_PROXY, FLANNEL]],
    ['ufw', [UFW, FLANNEL, 'iptables -A ufw-user-input -s 192.0.2.0/24 -p udp --dport 8472 -j ACCEPT']],
    ['a larger network', [nft('forward', `${ESTABLISHED} ip saddr 10.0.0.0/8 accept;`)]],
    ['the devices', [nft('forward', 'iifname { "cni0", "flannel.1" } accept;')]],
    [
      'a set in another chain',
      [
        nft(
          'forward',
          'jump pods;',
          'set n { type ipv4_addr; flags interval; elements = { 10.244.0.0/16 }; }; chain pods { ip saddr @n accept; };',
        ),
      ],
    ],
    ['all but one device', [nft('forward', 'iifname != "wg0" accept;')]],
    ['a range of ports', [nft('input', 'udp dport { 53, 8000-9000 } accept;')]],
  ])('no chain is named if Pod traffic is accepted: %s', async (_, setup) => {
    expect(await check(...setup)).toEqual(['passes', 'passes']);
  });

  describe('the bridge', () => {
    const { question, commands } = restoreNode({}, false).find(({ id }) => id === 'bridge')!;
    const ASK = [`ask() {\n${question}\n}`, 'on() { bash -euo pipefail; }', 'ask node'];
    const FLANNEL_FIRST = `mount -t tmpfs tmpfs /etc && mkdir -p /etc/cni/net.d && echo '{"type": "flannel"}' > /etc/cni/net.d/10.conflist`;
    const ADDRESSES = "ip -4 -o address show dev cni0 | awk '{ print $4 }'";
    // awk is a link through /etc.
    const KEEP_AWK = 'mkdir /run/bin && ln -s "$(realpath "$(command -v awk)")" /run/bin/awk && PATH=/run/bin:$PATH';

    it.each(['10.244.77.1/24', '10.244.1.77/24'])('loses %s, which is in front of its address', async (address) => {
      const shown = await onNode(
        ...[KEEP_AWK, FLANNEL_FIRST, LIST_STALE_ADDRESSES, 'ip address flush dev cni0'],
        `for one in ${address} 10.244.1.1/24; do ip address add $one dev cni0; done`,
        'list_stale_addresses',
        ...ASK,
        ...commands.map((command) => ('run' in command ? command.run : '')),
        ...['ask node', ADDRESSES, 'try_traffic'],
      );
      expect(shown).toEqual([address, `no: it has ${address}`, 'yes', '10.244.1.1/24', 'passes']);
    });

    it('keeps a later address, which the bridge plugin never reads', async () => {
      const add = 'ip address add 10.244.77.1/24 dev cni0';
      expect(await onNode(KEEP_AWK, FLANNEL_FIRST, add, ...ASK)).toEqual(['yes']);
    });
  });
});
