import { toPrintable } from '../core/errors/printable';
import { withValues } from '../core/output/bash-source';
import { defineFail } from '../core/output/prelude';
import { SystemdDropIn } from '../systemd/unit';
import type { BalancerHost } from './balancer-hosts';
import { bareAddress } from './balancer-hosts';
import source from './install.sh';
import { interfaceWatcher, WATCHER_SCRIPT } from './services/interface-watcher';
import {
  afterFirstChecks,
  CHECKED_AFTER,
  HAPROXY_FILE,
  haproxyService,
  KEEPALIVED_FILE,
  keepalivedService,
} from './services/service-units';

const UNITS = '/etc/systemd/system';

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
  const watcher = interfaceWatcher();
  return withValues(source, {
    cluster: toPrintable(cluster),
    host: host.name,
    fail: defineFail({ prefix: 'install.sh: ' }),
    interface: host.interface,
    address: bareAddress(host),
    ca_checks: caFiles.map((file) => `[ -r ${file} ] || fail 'the CA of the cluster is missing: ${file}'`).join('\n'),
    haproxy_file: HAPROXY_FILE,
    keepalived_file: KEEPALIVED_FILE,
    unit_files: [
      ...dropIns.flatMap(({ of, name, contents }) => installFileLines(`${UNITS}/${of}.d/${name}`, contents, 'units')),
      ...installFileLines(`${UNITS}/${watcher.name}`, watcher.contents!, 'units'),
      ...installFileLines(WATCHER_SCRIPT.path, WATCHER_SCRIPT.contents, 'kvorum-interfaces'),
    ].join('\n'),
  });
}

function installFileLines(path: string, contents: string, unit: string): readonly string[] {
  return ['', 'cat > "$work/file" << \'END\'', contents.trimEnd(), 'END', `install_file "$work/file" ${path} ${unit}`];
}
