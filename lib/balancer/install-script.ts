import { toPrintable } from '../core/errors/printable';
import { withValues } from '../core/output/bash-source';
import { defineFail } from '../core/output/prelude';
import { SystemdDropIn } from '../systemd/unit';
import type { BalancerHost } from './balancer-hosts';
import { bareAddress } from './balancer-hosts';
import source from './install.sh';
import {
  afterFirstChecks,
  CHECKED_AFTER,
  HAPROXY_FILE,
  haproxyService,
  KEEPALIVED_FILE,
  keepalivedService,
} from './services/service-units';

/** Props of `installScript`. */
export interface InstallScriptProps {
  /** The name of the cluster, for display only. */
  readonly cluster: string;
  readonly host: BalancerHost;
  /** Files that haproxy reads, which must exist. */
  readonly caFiles: readonly string[];
}

/**
 * Renders the script that installs the balancer on a server.
 *
 * Every value in it is a name, an address or a path without shell metacharacters. Only the cluster name can be any
 * string, and it appears in a comment.
 */
export function installScript({ cluster, host, caFiles }: InstallScriptProps): string {
  const dropIns = [
    new SystemdDropIn({ of: 'haproxy.service', name: '10-always', ...haproxyService([]) }),
    new SystemdDropIn({ of: 'haproxy.service', name: '20-checked', ...afterFirstChecks(CHECKED_AFTER) }),
    new SystemdDropIn({ of: 'keepalived.service', name: '10-always', ...keepalivedService() }),
  ];
  return withValues(source, {
    cluster: toPrintable(cluster),
    host: host.name,
    fail: defineFail({ prefix: 'install.sh: ' }),
    interface: host.interface,
    address: bareAddress(host),
    ca_checks: caFiles.map((file) => `[ -r ${file} ] || fail 'the CA of the cluster is missing: ${file}'`).join('\n'),
    haproxy_file: HAPROXY_FILE,
    keepalived_file: KEEPALIVED_FILE,
    drop_ins: dropIns.flatMap(dropInLines).join('\n'),
  });
}

function dropInLines({ of, name, contents }: SystemdDropIn): readonly string[] {
  return [
    '',
    'cat > "$work/drop-in" << \'END\'',
    contents.trimEnd(),
    'END',
    `install_file "$work/drop-in" /etc/systemd/system/${of}.d/${name} units`,
  ];
}

/** The messages of the script, and their wording in kvorum 0.2. */
const FORMER_WORDING = [
  [': create it first', ': make it first'],
  ['haproxy rejects', 'haproxy refuses'],
  ['keepalived rejects', 'keepalived refuses'],
  ['ones were restored', 'ones are back'],
  ['keepalived are running', 'keepalived run'],
] as const;

/** The script as a lock may have recorded it. Other messages are no reason to run it again. */
export function withFormerWording(script: string): string {
  return FORMER_WORDING.reduce((text, [now, formerly]) => text.replace(now, formerly), script);
}
