import { unusedAcknowledgement } from '../../audit/acknowledge';
import { AuditFinding } from '../../audit/finding';
import { qualifiedCode } from '../../core/errors/finding';
import { counted } from '../../core/errors/format';
import { styleOf } from '../../core/terminal/style';
import { checkFiles, versionLines } from '../../existing/check/check-files';
import { splitLiveObjects } from '../../existing/check/live-objects';
import { formatUnchecked } from '../../existing/check/unchecked';
import { Inventory } from '../../existing/inventory';
import { readCluster } from '../../tools/import/running-cluster';
import { CommandError, UsageError } from '../../tools/system/errors';
import type { TextSink } from '../../tools/system/text-sink';
import { checkVersions, inputFiles, sortFindings } from '../args/existing-input';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';
import { findingJson, reasonsOf } from '../output/file-findings';
import { formatFindings } from '../output/grouped-findings';
import { toSarif } from '../output/sarif';

const HOST_FILES = ['haproxy.cfg', 'keepalived.conf', 'the audit policy'];
const CHECK_CLUSTER = 'To check the running cluster, which is only read: kvorum check --context NAME';
const FETCH_FILES = [
  'To check its files, copy those that exist from a master into a folder, and name that folder:',
  '  /etc/kubernetes/manifests/*.yaml',
  '  /var/lib/kubelet/config.yaml',
  '  /etc/haproxy/haproxy.cfg and /etc/keepalived/keepalived.conf',
  '  the output of: kubectl -n kube-system get configmap kubeadm-config -o yaml',
];

/** Prints the problems in a running cluster and in existing files. Fails if there is an error, or a warning with `--level warning`. */
export function check({ positionals, values }: Args<'check'>, out: TextSink, err: TextSink): number {
  if (values.json === true && values.sarif === true) throw new UsageError('--json and --sarif exclude each other');
  const unnamed = values.exists?.find((identity) => !/^\w+\/./.test(identity));
  if (unnamed !== undefined)
    throw new UsageError(`--exists requires a kind and a name, such as SSHCredentials/caps: ${unnamed}`);
  const { context } = values;
  if (context === '') throw new UsageError('--context requires the name of a context');
  checkVersions(values);
  const accepted = Object.keys(reasonsOf(values.acknowledge ?? []));
  const files = inputFiles(positionals.length === 0 && context === undefined ? ['.'] : positionals, values.exclude);
  const cluster = context === undefined ? undefined : readCluster(context);
  const inventory = new Inventory([...(cluster === undefined ? [] : splitLiveObjects(cluster.file)), ...files]);
  const verdict = checkFiles(inventory, values);
  const all = sortFindings(verdict.problems);
  const refused = all.find((one) => accepted.includes(one.code) && !one.isAcknowledgeable);
  if (refused?.details.subject !== undefined)
    throw new UsageError(`${refused.code} must name what it accepts: --acknowledge ${qualifiedCode(refused)}=REASON`);
  if (refused !== undefined) throw new UsageError(`${refused.code} cannot be acknowledged: ${refused.type.title}`);
  const unused = accepted.filter((code) => !all.some((one) => qualifiedCode(one) === code));
  const found = [
    ...all.filter((one) => !accepted.includes(qualifiedCode(one))),
    ...unused.map((code) => new AuditFinding(unusedAcknowledgement(code), undefined)),
  ];
  if (values.sarif === true) out.write(`${JSON.stringify(toSarif(found), undefined, 2)}\n`);
  else if (values.json === true) out.write(`${JSON.stringify(found.map(findingJson), undefined, 2)}\n`);
  else err.write(formatFindings(found, values.verbose === true, styleOf(err)));

  const errors = found.filter(({ level }) => level === 'error').length;
  const unread = [
    { what: 'objects that you may not read', names: cluster?.forbidden ?? [] },
    {
      what: 'files on the hosts',
      names: cluster !== undefined && files.length === 0 && verdict.deckhouse === undefined ? HOST_FILES : [],
    },
  ];
  const unchecked = formatUnchecked([...verdict.unchecked, ...unread], values.verbose === true);
  const read = files.filter(({ skipped }) => skipped !== 'excluded');
  const sources = [
    ...(context === undefined ? [] : [`the cluster ${context}`]),
    ...(context !== undefined && positionals.length === 0 ? [] : [counted(read.length, 'file')]),
  ];
  const lines = [
    ...versionLines(verdict),
    ...(verdict.assumed.length === 0 ? [] : [`Assumed to exist in the cluster: ${verdict.assumed.join(', ')}`]),
    ...(unchecked.length === 0 ? [] : ['Not checked:', ...unchecked.map((line) => `  ${line}`)]),
    `Checked ${counted(verdict.checked, 'document')} in ${sources.join(' and ')}: ${counted(errors, 'error')}, ${counted(found.length - errors, 'warning')}`,
  ];
  err.write(`${lines.join('\n')}\n`);
  // A pipeline whose `helm template` has failed must not pass.
  if (verdict.checked + errors === 0) {
    const first = context === undefined ? CHECK_CLUSTER : `${context} shows no configuration of kubeadm or Deckhouse.`;
    throw new CommandError(['the input holds nothing to check', first, ...FETCH_FILES].join('\n'));
  }
  return (values.level === 'warning' ? found.length : errors) > 0 ? EXIT.failure : EXIT.ok;
}
