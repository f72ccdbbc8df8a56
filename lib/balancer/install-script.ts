import { printable } from '../core/errors/printable';
import { SystemdDropIn } from '../systemd/unit';
import type { BalancerHost } from './balancer-hosts';
import { bareAddress } from './balancer-hosts';
import {
  afterFirstChecks,
  CHECKED_AFTER,
  HAPROXY_FILE,
  haproxyService,
  KEEPALIVED_FILE,
  keepalivedService,
} from './service-units';

/** Props of `installScript`. */
export interface InstallScriptProps {
  /** The name of the cluster, for people. */
  readonly cluster: string;
  readonly host: BalancerHost;
  /** Files that haproxy reads, and that must be there. */
  readonly caFiles: readonly string[];
}

/**
 * The script that installs the balancer on a server.
 *
 * Every value in it has the form of a name, an address or a path without any character that a shell interprets; only the name of the
 * cluster may be any text, and stands in a comment.
 */
export function installScript({ cluster, host, caFiles }: InstallScriptProps): string {
  const dropIns = [
    new SystemdDropIn({ of: 'haproxy.service', name: '10-always', ...haproxyService([]) }),
    new SystemdDropIn({ of: 'haproxy.service', name: '20-checked', ...afterFirstChecks(CHECKED_AFTER) }),
    new SystemdDropIn({ of: 'keepalived.service', name: '10-always', ...keepalivedService() }),
  ];
  return `${[
    ...header(cluster, host),
    ...hostChecks(host, caFiles),
    ...FILE_CHECKS,
    ...INSTALL,
    ...dropIns.flatMap(dropInLines),
    ...SYSTEMD,
  ].join('\n')}\n`;
}

function header(cluster: string, { name }: BalancerHost): readonly string[] {
  return [
    '#!/bin/sh',
    `# The balancer of the cluster ${printable(cluster)} on the host ${name}: haproxy and keepalived.`,
    '#',
    '# Run it as root, in the folder in which it came. It can run any number of times: what is installed already stays as it is.',
    '# Nothing is replaced before both programs have accepted the new files, and the old ones come back when a service does not start.',
    '# The network of the host is not touched.',
    'set -eu',
    'umask 022',
    '',
    'here=$(CDPATH=\'\' cd -- "$(dirname -- "$0")" && pwd)',
    '',
    'fail() {',
    '  echo "install.sh: $*" >&2',
    '  exit 1',
    '}',
    '',
  ];
}

function hostChecks(host: BalancerHost, caFiles: readonly string[]): readonly string[] {
  return [
    '[ "$(id -u)" = 0 ] || fail \'run it as root\'',
    '',
    'missing=',
    'for program in haproxy keepalived curl ip cmp mktemp; do',
    '  command -v "$program" > /dev/null || missing="$missing $program"',
    'done',
    '[ -z "$missing" ] || fail "not installed:$missing (install the packages, then run it again)"',
    "[ -x /usr/bin/curl ] || fail 'the check of keepalived needs /usr/bin/curl'",
    '',
    `ip link show dev ${host.interface} > /dev/null 2>&1 ||\n  fail 'there is no interface ${host.interface}: make it first'`,
    `ip -4 -o address show dev ${host.interface} | grep -qF ' ${bareAddress(host)}/' ||`,
    `  fail 'the interface ${host.interface} does not have the address ${bareAddress(host)}: is this ${host.name}?'`,
    ...caFiles.map((file) => `[ -r ${file} ] || fail 'the CA of the cluster is missing: ${file}'`),
    '',
    'id haproxy > /dev/null 2>&1 || useradd --system --no-create-home --shell /usr/sbin/nologin haproxy',
    '',
  ];
}

const FILE_CHECKS: readonly string[] = [
  '# haproxy says with -dW whether it would warn, too.',
  'haproxy -c -dW -f "$here/haproxy.cfg" > /dev/null || fail \'haproxy refuses haproxy.cfg: nothing was changed\'',
  '# keepalived tells by what it prints, not by its exit code; 2.2.7 ends itself here, which is no fault.',
  'said=$({ keepalived -t -f "$here/keepalived.conf" || true; } 2>&1 | grep -v \'^Terminated$\') || true',
  '[ -z "$said" ] || fail "keepalived refuses keepalived.conf: nothing was changed',
  '$said"',
  '',
];

const INSTALL: readonly string[] = [
  'work=$(mktemp -d)',
  'trap \'rm -rf "$work"\' EXIT',
  'changed=',
  '',
  '# install_file NEW TARGET UNIT: keeps the file that was there as TARGET.before.',
  'install_file() {',
  '  if cmp -s "$1" "$2"; then return; fi',
  '  mkdir -p "$(dirname -- "$2")"',
  '  rm -f "$2.before"',
  '  if [ -e "$2" ]; then cp -p "$2" "$2.before"; fi',
  '  cp "$1" "$2.new"',
  '  chmod 0644 "$2.new"',
  '  mv -f "$2.new" "$2"',
  '  changed="$changed $3"',
  '  echo "$2" >> "$work/installed"',
  '  echo "installed $2"',
  '}',
  '',
  '# put_back: undoes what install_file did in this run.',
  'put_back() {',
  '  [ -e "$work/installed" ] || return 0',
  '  while read -r file; do',
  '    if [ -e "$file.before" ]; then mv -f "$file.before" "$file"; else rm -f "$file"; fi',
  '  done < "$work/installed"',
  '}',
  '',
  `install_file "$here/haproxy.cfg" ${HAPROXY_FILE} haproxy`,
  `install_file "$here/keepalived.conf" ${KEEPALIVED_FILE} keepalived`,
];

function dropInLines({ of, name, contents }: SystemdDropIn): readonly string[] {
  return [
    '',
    'cat > "$work/drop-in" << \'END\'',
    contents.trimEnd(),
    'END',
    `install_file "$work/drop-in" /etc/systemd/system/${of}.d/${name} units`,
  ];
}

const SYSTEMD: readonly string[] = [
  '',
  'if ! [ -d /run/systemd/system ]; then',
  "  echo 'systemd does not run here: start haproxy, then keepalived, by other means'",
  '  exit 0',
  'fi',
  '',
  'case $changed in *units*) systemctl daemon-reload ;; esac',
  'for unit in haproxy keepalived; do',
  '  systemctl --quiet enable "$unit"',
  '  case $changed in',
  '    *"$unit"*) systemctl reload-or-restart "$unit" || true ;;',
  '    *) systemctl start "$unit" || true ;;',
  '  esac',
  '  if ! systemctl --quiet is-active "$unit"; then',
  '    put_back',
  '    systemctl daemon-reload',
  '    systemctl restart haproxy keepalived || true',
  '    fail "$unit does not start with the new files: the old ones are back (journalctl -u $unit)"',
  '  fi',
  'done',
  "echo 'haproxy and keepalived run'",
];
