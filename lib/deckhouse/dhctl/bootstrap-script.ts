import { Findings } from '../../core/errors/findings';
import { withValues } from '../../core/output/bash-source';
import { bashArray, quoteBashWord } from '../../core/output/bash-word';
import { FileContent, OutputFile } from '../../core/output/output-file';
import { defineFail, prelude } from '../../core/output/prelude';
import { stringAt } from '../../core/schema/fields-at';
import type { ClusterContext } from '../../roles/cluster-context';
import { HELP, KUBECTL, requirements } from '../../runbooks/script/beginning';
import { FORMAT } from '../../runbooks/script/format';
import { loadIdentity } from '../../runbooks/script/identity';
import { SSH_FUNCTIONS } from '../../runbooks/script/ssh';
import { safeClusterName } from '../../topology/cluster-name';
import { DECKHOUSE } from '../codes';
import { cloudMasterNames } from '../kinds/dhctl/cloud-configuration';
import type { DeckhouseRelease } from '../release';
import { DHCTL_LOGIN } from '../runbooks/steps/dhctl-login';
import { base64OfKey, INSTALLER_CONTAINER } from '../runbooks/steps/installer-container';
import { featureArguments, RELEASE_HAS } from '../runbooks/steps/release-has';
import type { DeckhouseRegistry } from '../settings/deckhouse-registry';
import source from './bootstrap.sh';
import destroy from './destroy.sh';
import type { DhctlConfiguration } from './dhctl-configuration';
import type { InstalledHost } from './host-checks';
import { CheckedHosts, HOST_CHECKS } from './host-checks';
import { InstallerRegistry } from './installer-registry';

/** What dhctl installs, and where. */
interface Installation {
  readonly dhctl: DhctlConfiguration;
  readonly release: DeckhouseRelease;
  /** The registry in the settings of the module `deckhouse`. */
  readonly registry: DeckhouseRegistry | undefined;
  /** The master that dhctl installs; undefined in a cloud. */
  readonly first: InstalledHost | undefined;
  /** The static hosts that become nodes after it. */
  readonly others: readonly InstalledHost[];
  /** The addresses of the hosts that `dhctl destroy` does not clean. */
  readonly unmanagedWorkers: readonly string[];
  /** Whether the program has a login that is only for dhctl. */
  readonly hasInstallerSsh: boolean;
  /** Whether the program says that the provider is migrated, although no lock has the cluster. */
  readonly isMigratedTooEarly: boolean;
}

/**
 * Writes `bootstrap.sh`, which runs dhctl in the installer container, and the credentials that it reads.
 *
 * @returns Undefined if dhctl needs something that the program does not have: the address of the first master, or the
 * provider configuration.
 */
export function writeBootstrapScript(
  { folder, chart, deployed }: ClusterContext,
  installation: Installation,
): OutputFile | undefined {
  const { dhctl, release, registry, first, others } = installation;
  if ((first ?? dhctl.yandex ?? dhctl.cloud) === undefined) return undefined;
  const { login, isPublic } = new InstallerRegistry(dhctl, registry);
  if (deployed === undefined && !isPublic && release.patch === undefined) {
    const message = `the release names no patch, so the installer is install:v${release.version}.0`;
    Findings.of(chart).report(DECKHOUSE.patchNotNamed, { message, property: 'release', given: release.version });
  }
  const hasLogin = login !== undefined;
  if (hasLogin) {
    const content = FileContent.lazy(() => new InstallerRegistry(dhctl, registry).login ?? '');
    new OutputFile(dhctl, 'RegistryLogin', { path: `${folder}/dhctl/registry-login`, mode: 0o600, content });
  }
  const hosts = new CheckedHosts(dhctl, `${folder}/dhctl`, first === undefined ? [] : [first, ...others]);
  const content = FileContent.lazy(() => renderScript(safeClusterName(folder), installation, hosts, hasLogin));
  return new OutputFile(dhctl, 'Bootstrap', { path: `${folder}/dhctl/bootstrap.sh`, mode: 0o755, content });
}

function renderScript(cluster: string, installation: Installation, hosts: CheckedHosts, hasLogin: boolean): string {
  const { dhctl, release, registry, first, hasInstallerSsh } = installation;
  const hasSudoPassword = first?.ssh?.sudoPassword !== undefined;
  const { repository, host, isPublic, isDefault } = new InstallerRegistry(dhctl, registry);
  const prefix = stringAt(dhctl.cluster._document(), 'cloud', 'prefix') ?? '';
  const publicKey = stringAt((dhctl.yandex ?? dhctl.cloud)?._document(), 'sshPublicKey');
  const flag = (isSet: boolean): string => (isSet ? 'yes' : '');
  const variables = {
    cluster,
    repository,
    is_default_repository: flag(isDefault),
    version: `v${release.version}.${release.patch ?? (isPublic ? release.newestKnownPatch : 0)}`,
    registry: host,
    has_login: flag(hasLogin),
    prefix,
    is_migrated_too_early: flag(installation.isMigratedTooEarly),
    target: first?.address ?? cloudMasterNames(prefix, 1)[0]!,
    public_key: base64OfKey(publicKey),
    has_connection: flag(dhctl.connectionFile !== undefined),
    has_installer_login: flag(hasInstallerSsh || hasSudoPassword),
    asks_password: flag(hasSudoPassword && !release.has('sudoPasswordInSshConfig')),
  };
  return withValues(source, {
    beginning: [HELP, requirements(1), KUBECTL, SSH_FUNCTIONS, loadIdentity(cluster, '../runbooks/')].join('\n'),
    cluster: [
      ...Object.entries(variables).map(([name, value]) => `${name}=${quoteBashWord(value)}`),
      bashArray('hosts', hosts.lines(stringAt(dhctl.cluster._document(), 'defaultCRI'))),
      bashArray('unmanaged_workers', installation.unmanagedWorkers),
    ].join('\n'),
    prelude: `${defineFail({ prefix: 'bootstrap.sh: ' })}\n${prelude('with_progress', 'print_progress')}`,
    host_checks: HOST_CHECKS,
    installer_container: INSTALLER_CONTAINER,
    ssh_login: DHCTL_LOGIN.replace(/^/gm, '  '),
    format: FORMAT,
    release_has: RELEASE_HAS,
    dhctl_verbose_flag: featureArguments('dhctlVerboseFlag'),
    reliable_abort: featureArguments('reliableAbort'),
    destroy: withValues(destroy.trimEnd(), { jump_host_key: featureArguments('jumpHostKeyAfterUserSwitch') }),
  });
}
