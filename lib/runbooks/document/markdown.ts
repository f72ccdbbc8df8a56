import type { RunbookCluster } from '../cluster';
import type { RunbookHost } from '../host';
import { spareOf } from '../model/proof';
import type { Procedure } from '../procedure';
import { environment } from '../script/host-functions';
import type { CommandPlace, QuorumLine, RunbookCommand, RunbookCopy, Step } from '../step';
import type { RunbookLanguage, RunbookText } from '../text';
import { joinNames, text } from '../text';

/** Renders the document of a procedure: the script's steps, described and with the commands to type. */
export function renderMarkdown(cluster: RunbookCluster, procedure: Procedure, language: RunbookLanguage): string {
  const { name, purpose, notFor, needs, steps, afterwards, notice = cluster.parts.notice } = procedure;
  const scriptDoesIt = text(
    '`{script}` runs all of these steps and checks the cluster before each one. You can interrupt and rerun it at any time. `--check` shows which steps are done and changes nothing.',
    { script: `${name}.sh` },
  );
  const access = text(
    'It logs in with the `login` in the program, as root or as a user with passwordless sudo. To override it: `KVORUM_SSH="ssh -l ubuntu" ./{script}`.',
    { script: `${name}.sh` },
  );
  return `${[
    `# ${purpose[language].replace(/\.$/, '')}`,
    `${text('Cluster')[language]}: **${cluster.name}**. ${scriptDoesIt[language]} ${access[language]}`,
    ...(notice === undefined ? [] : [`**${notice[language]}**`]),
    `- **${text('When not to use it')[language]}:** ${notFor[language]}`,
    `- **${text('Prerequisites')[language]}:** ${needs[language]}`,
    `## ${text('Manual procedure')[language]}`,
    ...shells(cluster, procedure, language),
    `## ${text('Steps')[language]}`,
    ...steps.flatMap((step, i) => renderSection(step, i + 1, language, cluster.hasEtcd)),
    ...(afterwards === undefined ? [] : [`## ${text('Afterwards')[language]}`, afterwards[language]]),
  ].join('\n\n')}\n`;
}

/** The first lines to type in each shell. */
function shells(cluster: RunbookCluster, procedure: Procedure, language: RunbookLanguage): readonly string[] {
  const { options = [], steps } = procedure;
  const { name, etcd, hasEtcd, parts } = cluster;
  const tools = [...new Set(['etcdctl', etcd.snapshotTool])].join(' ');
  const variables = hasEtcd
    ? `cluster=${name} etcd=${etcd.version} tools='${tools}' backups=~/.kvorum/backups/${name}`
    : `cluster=${name}`;
  const rows = hostsOf(cluster, procedure).map((host) => {
    const address = parts.itself === undefined ? host.address : `$(${parts.itself.address})`;
    return `| ${host.name} | \`host=${host.name} address=${address}\` |`;
  });
  const commands = steps.flatMap(({ look = '', commands: all, hosts }) => [
    ...[look, ...all.map((one) => ('run' in one ? one.run : one.local))],
    ...hosts,
  ]);
  // Most steps occur once for each host.
  const typed = [...new Set(commands)].join('\n');
  const named = new Set([...typed.matchAll(/\$\{?(\w+)/g)].map(([, variable]) => variable));
  const given = new Map(options.map(({ name: option, variable = option, help }) => [variable, help]));
  const isOnWorkstation = steps.some(({ commands: all }) =>
    all.some((one) => 'copy' in one || one.on === 'workstation'),
  );
  const others = Object.entries(VARIABLES).filter(([variable]) => !given.has(variable));
  const isSet = (variable: string): boolean => new RegExp(`^ *${variable}=`, 'm').test(typed);
  const used = [...given, ...others].filter(([variable]) => named.has(variable) && !isSet(variable));
  return [
    text('On each host named in the steps, become root, set its variables from the table below, then run:')[language],
    code(`${environment(cluster)}\n${variables}`),
    [`| ${text('on')[language]} | |`, '|---|---|', ...rows].join('\n'),
    ...(isOnWorkstation
      ? [
          text('On your machine, set the variables for the host that the step copies files to or from, then run:')[
            language
          ],
          code(`umask 077\n${variables}`),
        ]
      : []),
    ...(used.length === 0
      ? []
      : [
          text('Also set these variables in every shell:')[language],
          used.map(([variable, meaning]) => `- \`${variable}\`: ${meaning[language]}`).join('\n'),
        ]),
  ];
}

/** The masters, the new hosts, and the workers on which a command runs. */
function hostsOf(
  { masters, workers }: RunbookCluster,
  { newHosts = [], options = [], steps }: Procedure,
): readonly RunbookHost[] {
  const isOnHost = ({ commands }: Step): boolean => commands.some((one) => 'run' in one && one.on === 'host');
  const visited = new Set(steps.filter(isOnHost).flatMap(({ hosts }) => hosts));
  const named = new Set(options.flatMap(({ name, hosts = [] }) => (visited.has(`$${name}`) ? hosts : [])));
  const others = workers.filter(({ name }) => visited.has(name) || named.has(name));
  return [...new Map([...masters, ...newHosts, ...others].map((host) => [host.name, host])).values()];
}

function renderSection(step: Step, number: number, language: RunbookLanguage, hasEtcd: boolean): readonly string[] {
  const { title, hosts, commands, toType, look, expect, back, quorum, takes, seconds, confirm } = step;
  return [
    `### ${number}. ${title[language]}`,
    [
      `${text('where')[language]}: ${joinNames(hosts.map(placeName))[language]}`,
      ...(takes === undefined ? [] : [`${text('took')[language]}: ${translateUnits(takes, language)}`]),
      `${text('wait at most')[language]}: ${translateUnits(`${seconds} s`, language)}`,
      ...(quorum === undefined ? [] : [quorumText(quorum, language, hasEtcd)]),
    ].join(' · '),
    ...(confirm === undefined ? [] : [`**${text('This cannot be undone.')[language]}**`]),
    ...commands.flatMap((command) => commandText(command, hosts, language)),
    ...(toType === undefined
      ? []
      : [
          text('Run this on your machine to print the commands to type:')[language],
          code(asBlock(withKubectl(toType))),
        ]),
    `**${(step.isByHand === true ? text('Your task') : text('Expected result'))[language]}:** ${expect[language]}`,
    // A host that is joining or leaving cannot list the members.
    ...(look?.includes('etcdctl member list') === true && !PLACE_NAMES.has(hosts[0]!)
      ? [PLACES.serving[language]]
      : []),
    ...(look === undefined ? [] : [code(withHost(ENDS_SHELL.test(look) ? asBlock(look) : look, hosts))]),
    `**${text('Rollback')[language]}:** ${back[language]}.`,
  ];
}

/** Adapts a command for typing. In a script, its host is the first argument. */
function withHost(text: string, hosts: readonly string[]): string {
  const [host = '', ...others] = hosts;
  const name = others.length > 0 ? '"$host"' : host.startsWith('$') ? `"${host}"` : host;
  return text.replaceAll('"$1"', () => name);
}

function withKubectl(lines: string): string {
  return lines.replace(/\bkube(?: |_(?=drain ))/g, 'kubectl ');
}

const PLACES: Readonly<Record<CommandPlace, RunbookText>> = {
  host: text('On the host:'),
  serving: text('On any healthy master:'),
  workstation: text('On your machine:'),
};

function commandText(
  command: RunbookCommand | RunbookCopy,
  hosts: readonly string[],
  language: RunbookLanguage,
): readonly string[] {
  if ('copy' in command) {
    const { copy, path, local } = command;
    const remote = `"$address:${path}"`;
    return [
      PLACES.workstation[language],
      code(
        copy === 'send'
          ? `ssh "$address" "mkdir -p ${path.slice(0, path.lastIndexOf('/'))}" && scp "${local}" ${remote}`
          : `scp ${remote} "${local}"`,
      ),
    ];
  }
  const { on, run, prints } = command;
  // On a host, `$1` is the argument of a function.
  const shown = withKubectl(on === 'workstation' ? withHost(run, hosts) : run);
  const printed = text('Save the output as `${variable}`: later steps use it.', { variable: prints ?? '' });
  return [PLACES[on][language], code(asBlock(shown)), ...(prints === undefined ? [] : [printed[language]])];
}

const PLACE_NAMES = new Map<string, RunbookText>([
  ['host', text('the host')],
  ['serving', text('any healthy master')],
  ['workstation', text('your machine')],
]);

function placeName(host: string): string | RunbookText {
  return PLACE_NAMES.get(host) ?? (host.startsWith('$') ? `\`${host}\`` : host);
}

function quorumText(line: QuorumLine, language: RunbookLanguage, hasEtcd: boolean): string {
  const { voters, live, needed } = line;
  if (live < needed) return `**${text('The cluster is unavailable.')[language]}**`;
  const spare = spareOf(line);
  const values = { voters, live, needed, spare };
  const counts = hasEtcd
    ? text('members {voters}, alive {live}, needed {needed}, spare {spare}', values)
    : text('masters {voters}, answering {live}, needed {needed}, spare {spare}', values);
  return (
    counts[language] +
    (spare === 0 ? ` **${text('No failure can be tolerated now: do not restart any other master.')[language]}**` : '')
  );
}

const ENDS_SHELL = /\b(?:return|exit)\b/;

/**
 * Wraps lines for typing. Like a script, they must stop at the first failure. So each block is a function in a
 * subshell, in which `return` and `exit` end the block rather than the session.
 */
function asBlock(lines: string): string {
  return lines.includes('\n') || ENDS_SHELL.test(lines) ? `step() (\nset -euo pipefail\n${lines}\n)\nstep` : lines;
}

function code(lines: string): string {
  return `\`\`\`sh\n${lines}\n\`\`\``;
}

/** Translates the units of a duration. */
function translateUnits(time: string, language: RunbookLanguage): string {
  if (language === 'en') return time;
  return time.replace(' to ', '–').replace(/ s\b/, ' с').replace(' for ', ' на ').replace(' MB', ' МБ');
}

/** Command variables that no option sets. Each document explains the ones that it uses. */
const VARIABLES: Readonly<Record<string, RunbookText>> = {
  its_name: text('the name of the host that the step is about'),
  its_address: text('the address of the host that the step is about'),
  addresses: text('the addresses of all masters, separated by spaces'),
  dead_address: text('the address that the lost master had'),
  identity: text('a name that no earlier restore has used, for example `restore-7`'),
  restored: text('the directory `replaced-$identity` in the etcd data directory'),
  members_after: text('`NAME=PEER_URL` of each member of the new cluster, comma-separated'),
  manifests: text('the directory `scale-masters` next to this document'),
  managed: text('all masters, including new ones, as `managed=(master-1 master-2 master-3)`'),
  objects_file: text('the path of a new file for the objects'),
  gone: text('the other masters'),
  survivor: text('the master whose data is kept'),
  configuration: text('the new `ClusterConfiguration`; copy it from the script'),
  policy: text('the new audit policy; copy it from the script'),
  key: text("the program's encryption key, as written in its file"),
  known_keys: text('the contents of `encryption-keys` in the cluster directory'),
  ca_certificates: text('the contents of `ca-certificates` in the cluster directory'),
  node_group: text('the node group of the host'),
  old_archive: text('the `kubernetes.tar` with the keys, next to the snapshot, or `/dev/null` if there is none'),
  dhctl_state: text('a file for the dhctl state'),
  planned: text('the directory `hosts/$node` next to the directory of this document'),
  apply: text('the path to `libvirt/apply.sh` in the cluster directory'),
  installer: text('the path of the `apply.sh` that installs the hosts (see `BOOT.md`)'),
  is_clone: text('`yes` if the cluster of the snapshot may still run on other machines, otherwise `no`'),
  found: text('a file for the objects'),
  role: text('`master` or `worker`'),
  masters: text('the names of all masters, separated by spaces'),
  agreed: text('a line `DIGEST PATH` for each key and CA, as `sha256sum` gives it on most masters; empty for a worker'),
  work: text('an empty folder'),
};
