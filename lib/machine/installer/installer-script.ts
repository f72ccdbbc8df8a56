import formerSettings from './former-settings.sh';
import { bashArray, quoteBashWord, singleQuote } from '../../core/output/bash-word';
import { defineFail, prelude } from '../../core/output/prelude';
import type { ButaneConfig, ButaneDirectory, ButaneFile, ButaneLink, ButaneOwner, ButaneUnit } from '../butane/config';
import { DOWNLOAD_SCRIPT } from '../downloads/downloads';
import accountOrigins from './account-origins.sh';
import { renderAccountCommands, renderWantedGrants } from './accounts';
import accountFunctions from './accounts.sh';
import { APT_PROXY_CONFIG, APT_PROXY_SCRIPT } from './apt-proxy';
import { renderDiskCommands } from './disks';
import diskFunctions from './disks.sh';
import formerUsers from './former-users.sh';
import grants from './grants.sh';
import images from './images.sh';
import source from './install.sh';
import listedDownloads from './listed-downloads.sh';
import login from './login.sh';
import migrateState from './migrate-state.sh';
import originals from './originals.sh';
import { CA_DIRECTORY } from './paths';
import quadlets from './quadlets.sh';
import type { Alternative, InstallerProxy, PrivatePaths, RequestedDownload } from './requests';
import { readRequests } from './requests';

/** The prefix of binary file contents. */
export const BASE64_URL = 'data:;base64,';

const UNITS = '/etc/systemd/system';

/**
 * Renders the script that applies a machine config to a running Debian or Ubuntu host. `validateForInstaller` reports
 * the entries that it would omit.
 *
 * @param title One line for the comment at the top.
 * @param hasOwnUserData Whether cloud-init has created the host's first users from this config.
 * @param notes Comments for programs that read the script.
 */
export function renderInstaller(
  config: ButaneConfig,
  title: string,
  hasOwnUserData: boolean,
  notes: readonly string[] = [],
): string {
  const { files = [], directories = [], links = [] } = config.storage ?? {};
  const units = config.systemd?.units ?? [];
  const { packages, downloads, alternatives, proxy, privatePaths, imageArchives } = readRequests(files);
  const isForMirrors = ({ path }: ButaneFile): boolean =>
    path.startsWith(`${CA_DIRECTORY}/`) || [APT_PROXY_SCRIPT, APT_PROXY_CONFIG].includes(path);
  const isSudoRule = ({ path }: { readonly path: string }): boolean => /^\/etc\/sudoers(?:\.d\/[^/]+)?$/.test(path);
  const unitNames = (enabled: boolean): readonly string[] =>
    units.filter((unit) => unit.enabled === enabled && unit.mask !== true).map(({ name }) => name);
  const hasDownloadLists = files.some(({ path }) => path === DOWNLOAD_SCRIPT);
  const lines = [
    ...notes,
    ...(proxy === undefined ? [] : [renderProxy(proxy)]),
    `has_own_user_data=${hasOwnUserData}`,
    bashArray('packages', packages),
    bashArray('enabled_units', unitNames(true)),
    bashArray('disabled_units', unitNames(false)),
    bashArray('modules', files.flatMap(listKernelModules)),
    bashArray('parameters', files.flatMap(listKernelParameters)),
    ...imageArchives.map(({ unit, store, archives }) =>
      ['add_archives', unit, store, ...archives].map(quoteBashWord).join(' '),
    ),
    renderFunction('choose_alternatives', alternatives.map(renderAlternative)),
    renderHostSetup(config),
    renderFunction('put_mirror_access', files.filter(isForMirrors).map(renderFile)),
    renderFunction('put_sudo_rules', [
      ...files.filter(isSudoRule).map(renderFile),
      ...links.filter(isSudoRule).map(renderLink),
    ]),
    ...(hasDownloadLists ? ['', listedDownloads] : []),
    renderFunction('put_files', [
      ...directories.map((directory) => renderDirectory(directory, privatePaths)),
      ...downloads.map(renderDownload),
      ...files.filter((file) => !isForMirrors(file) && !isSudoRule(file)).map(renderFile),
      ...links.filter((link) => !isSudoRule(link)).map(renderLink),
      'put_sudo_rules',
      ...units.flatMap((unit) => renderUnit(unit, privatePaths)),
      ...(hasDownloadLists ? [`put_listed_downloads ${DOWNLOAD_SCRIPT}`] : []),
    ]),
  ];
  // Use replacer functions, because `$&` in a file's contents would otherwise be expanded.
  return source
    .replace('# @prelude@', () => `${defineFail()}\n\n${prelude('take_lock', 'ignore_login_proxy', 'finish_packages')}`)
    .replace('# @originals@', () => originals)
    .replace('# @former_settings@', () => formerSettings)
    .replace('# @images@', () => images)
    .replace('# @quadlets@', () => quadlets)
    .replace('# @migrate_state@', () => migrateState)
    .replace('@apt_proxy@', () => APT_PROXY_CONFIG)
    .replace('@title@', () => title)
    .replace('# @config@', () => lines.join('\n'));
}

/** The names of the services that the installer restarts if their files change, without `.service`. */
export function listRestartableServices({ storage, systemd }: ButaneConfig): readonly string[] {
  const loaders = readRequests(storage?.files ?? []).imageArchives.map(({ unit }) => unit);
  return (systemd?.units ?? [])
    .filter(({ name, enabled, mask }) => enabled === true && mask !== true && !loaders.includes(name))
    .flatMap(({ name }) => /^(.+)\.service$/.exec(name)?.[1] ?? []);
}

function listKernelModules({ path, contents }: ButaneFile): readonly string[] {
  return path.startsWith('/etc/modules-load.d/') ? (contents?.inline?.match(/^\w\S*/gm) ?? []) : [];
}

function listKernelParameters({ path, contents }: ButaneFile): readonly string[] {
  const lines = path.startsWith('/etc/sysctl.d/') ? (contents?.inline?.split('\n') ?? []) : [];
  return lines.flatMap((line) => /^ *([a-z][^ =*]*) *=/.exec(line)?.[1] ?? []);
}

function renderProxy({ url, noProxy }: InstallerProxy): string {
  return `export http_proxy=${quoteBashWord(url)} https_proxy=${quoteBashWord(url)} no_proxy=${singleQuote(noProxy)}`;
}

function renderAlternative({ package: name, ifInstalled, otherwise }: Alternative): string {
  const skip = (items: readonly string[]): string => `skip+=(${items.map(quoteBashWord).join(' ')})`;
  return `if has_package ${quoteBashWord(name)}; then ${skip(otherwise)}; else ${skip(ifInstalled)}; fi`;
}

function renderFunction(name: string, commands: readonly string[]): string {
  const body = (commands.length === 0 ? [':'] : commands).map((command) => `  ${command}`);
  return [
    '',
    '# shellcheck disable=SC2016,SC1003 # file contents and password hashes are quoted text',
    `${name}() {`,
    ...body,
    '}',
  ].join('\n');
}

function renderFile(file: ButaneFile): string {
  const { inline = '', source: url, verification } = file.contents ?? {};
  if (file.path === '/etc/hosts') return `put_hosts ${singleQuote(inline.replace(/^\S+ localhost .*\n/gm, ''))}`;
  const target = attributes(file, 0o644);
  if (url?.startsWith(BASE64_URL) === true)
    return `put_base64 ${target} ${quoteBashWord(url.slice(BASE64_URL.length))}`;
  if (url !== undefined)
    return `put_download ${target} any ${quoteBashWord(url)} ${quoteBashWord(verification?.hash ?? '')}`;
  // bash cannot hold a NUL byte in a string.
  if (inline.includes('\0')) return `put_base64 ${target} ${Buffer.from(inline).toString('base64')}`;
  return `put_text ${target} ${singleQuote(inline)}`;
}

function renderLink({ path, target = '' }: ButaneLink): string {
  return `put_link ${quoteBashWord(path)} ${quoteBashWord(target)}`;
}

function renderDownload({ path, architecture, url, sha256, request }: RequestedDownload): string {
  const digest = sha256 === undefined ? 'published' : `sha256-${sha256}`;
  return `put_download ${attributes({ path }, 0o755)} ${[architecture, url, digest, request].map(quoteBashWord).join(' ')}`;
}

/** A private directory may be a bind mount of this one, so the paths are compared on the host. */
function renderDirectory(directory: ButaneDirectory, { directories }: PrivatePaths): string {
  const tests = directories.map((path) => `[ ${quoteBashWord(directory.path)} -ef ${quoteBashWord(path)} ]`);
  return [...tests, `put_directory ${attributes(directory, 0o755)}`].join(' || ');
}

function renderUnit({ name, contents, mask, dropins = [] }: ButaneUnit, { units }: PrivatePaths): readonly string[] {
  const mode = units.includes(name) ? 0o600 : 0o644;
  const path = `${UNITS}/${name}`;
  if (mask === true) return [`put_link ${quoteBashWord(path)} /dev/null`];
  return [
    ...(contents === undefined ? [] : [renderFile({ path, mode, contents: { inline: contents } })]),
    ...dropins.map((dropIn) =>
      renderFile({ path: `${path}.d/${dropIn.name}`, contents: { inline: dropIn.contents ?? '' } }),
    ),
  ];
}

/** The arguments PATH MODE USER GROUP. */
function attributes({ path, mode, user, group }: ButaneDirectory, defaultMode: number): string {
  const owner = (given: ButaneOwner | undefined): string => given?.name ?? String(given?.id ?? 'root');
  return [path, (mode ?? defaultMode).toString(8), owner(user), owner(group)].map(quoteBashWord).join(' ');
}

/**
 * Renders the function `set_up_host` of an installer: disks, then users. It runs before packages and files, because apt starts
 * services that write to the disks, and files may belong to the users.
 */
function renderHostSetup(config: ButaneConfig): string {
  const disks = renderDiskCommands(config);
  return [
    '',
    ...(disks.length === 0 ? [] : [diskFunctions]),
    accountFunctions,
    accountOrigins,
    grants,
    formerUsers,
    login,
    renderFunction('choose_grants', renderWantedGrants(config)),
    renderFunction('set_up_accounts', renderAccountCommands(config)),
    renderFunction('set_up_host', [...disks, 'set_up_accounts']),
  ].join('\n');
}
