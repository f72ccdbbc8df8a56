import { quoteBashWord } from '../../core/output/bash-word';
import { prelude } from '../../core/output/prelude';
import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import { certificatesOf } from '../cluster';
import { addresses, askedOnly, remoteFunction } from '../script/addresses';
import { HELP, IS_KNOWN, IS_UNFINISHED, KUBECTL, requirements } from '../script/beginning';
import { hostFunctions } from '../script/host-functions';
import { ASK_KUBECTL, HOST_MESSAGES, identityQuestion, loadIdentity } from '../script/identity';
import { languageOf } from '../script/language';
import { toComment } from '../script/quote';
import { part } from '../script/script';
import transport from '../script/transport.sh';
import { missingKeys } from '../steps/backup';
import { HAS_EXPIRED } from '../steps/kubeconfig';
import { canLoseMore } from '../steps/members';
import { extractBashMessages } from '../text';
import findings from './findings.sh';
import main from './main.sh';
import { NODES } from './nodes';
import options from './options.sh';
import advice from './output/advice.sh';
import jsonOutput from './output/json.sh';
import redact from './output/redact.sh';
import report from './output/report.sh';
import terminal from './output/terminal.sh';
import textOutput from './output/text.sh';
import asking from './questions/asking.sh';
import {
  clusterQuestions,
  etcdCredentials,
  etcdPki,
  hostQuestions,
  questionFunctions,
  RECENT_CHANGES,
} from './questions/questions';
import ranks from './ranks.sh';
import sharedState from './shared-state.sh';
import clientVerdicts from './verdicts/client.sh';
import clusterVerdicts from './verdicts/cluster.sh';
import etcdMembers from './verdicts/etcd-members.sh';
import etcdViews from './verdicts/etcd-views.sh';
import firewallVerdicts from './verdicts/firewall.sh';
import hostVerdicts from './verdicts/host.sh';
import networkVerdicts from './verdicts/network.sh';
import networkRules from './verdicts/network-rules.sh';
import podStarts from './verdicts/pod-starts.sh';
import quorum from './verdicts/quorum.sh';
import records from './verdicts/records.sh';
import storedObjects from './verdicts/stored-objects.sh';
import verify from './verify.sh';

const SHARED_STATE = new BashFile(sharedState);

/** The read-only script that reports the status of a cluster. */
export function statusScript(cluster: RunbookCluster): string {
  const { name, parts } = cluster;
  const { variables = {}, files = {} } = parts.status;
  const header = [
    `Checks the cluster ${name} and changes nothing.`,
    ...(parts.notice === undefined ? [] : [parts.notice.en]),
    '',
    '  --json           print the result as JSON, for monitoring. Each finding has a stable id, and its repair',
    '  --report [FILE]  also write an archive of the findings and the logs of all hosts, without secrets',
    '  --verify FINDING only wait until this finding is gone, for at most 180 s or KVORUM_WAIT. A runbook does that for its --fixes',
    '  --lang ru        print messages in Russian (the default if LANG is Russian)',
    '',
    'A line that begins with ! reports a problem or a note, and ends with what to do about it.',
    'On a terminal, the output has colors, unless NO_COLOR is set, and is wrapped to its width, or to COLUMNS.',
    "Hosts are reached with ssh and the program's `login`, or with the command in KVORUM_SSH, which is called with an address and a command to run.",
    'etcd is reported as slow if a response or a write takes KVORUM_SLOW_ETCD_MS milliseconds or more (1 to 5000, default 300).',
    'Exit codes: 0 no problems, 4 problems found, 5 something could not be checked.',
  ];
  const isAsked = parts.itself !== undefined;
  const checks = renderChecks(cluster);
  return `${[
    `#!/usr/bin/env bash\n${toComment(header.join('\n'))}`,
    HELP,
    [
      requirements(5),
      'if [ "${1-}" = --lang ]; then language=${2-}; fi',
      '',
      ...(isAsked ? [IS_KNOWN] : []),
      loadIdentity(name),
      identityQuestion(cluster),
      addresses(cluster, []),
      ...Object.entries(variables).map(([variable, value]) => `${variable}=${quoteBashWord(value)}`),
      ...Object.entries(files).map(
        ([variable, file]) => `${variable}=$(cat "$(dirname "$0")/../${file}" 2> /dev/null || true)`,
      ),
      `shared='${['addresses KVORUM_NAMES slow_etcd_ms', ...Object.keys({ ...variables, ...files })].join(' ')}'`,
      hostFunctions(cluster, isAsked ? ['is_known'] : []),
    ].join('\n'),
    part(transport, { remote: remoteFunction(cluster) }),
    languageOf(checks.flatMap(extractBashMessages)),
    ...checks,
  ].join('\n\n')}\n`;
}

function renderChecks(cluster: RunbookCluster): readonly string[] {
  const { name, hasEtcd, hasKubernetes, parts, places, unit, arbiter = '' } = cluster;
  const { columns, verdict, renewal, installer = '' } = parts.status;
  const values = {
    cluster: quoteBashWord(name),
    columns: [...(hasEtcd ? ['etcd', 'version'] : []), ...columns, 'days'].join(' '),
    arbiter,
    unit: unit ?? '',
    pki: etcdPki(cluster),
    data_dir: places.dataDir,
    port: `${places.clientPort}`,
    peer_port: `${places.peerPort}`,
  };
  const stopEtcd =
    unit === undefined ? 'mv /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/' : `systemctl stop ${unit}`;
  return [
    part(options, values),
    part(advice),
    part(terminal),
    prelude('with_progress', 'runbook_command'),
    ...(hasKubernetes ? [KUBECTL] : []),
    HOST_MESSAGES,
    part(ranks),
    part(findings),
    part(networkRules),
    part(hostVerdicts, { ...values, verdict, renewal }),
    part(quorum, { ...values, installer, may_lose_more: canLoseMore(cluster) ? 'yes' : '' }),
    ...(hasEtcd
      ? [
          part(etcdViews, { ...values, stop_etcd: stopEtcd }),
          part(etcdMembers, { ...values, credentials: etcdCredentials(cluster), stop_etcd: stopEtcd }),
        ]
      : []),
    ...(hasKubernetes
      ? [
          part(clientVerdicts),
          ...(hasEtcd ? [part(storedObjects)] : []),
          part(clusterVerdicts, { cluster_questions: clusterQuestions(cluster), recent_changes: RECENT_CHANGES }),
          part(networkVerdicts),
          part(firewallVerdicts),
          part(podStarts, values),
          SHARED_STATE.lines('verdicts', { pki: certificatesOf(cluster) }),
        ]
      : []),
    IS_UNFINISHED,
    part(records, { ...values, missing_keys: missingKeys(cluster) }),
    part(redact),
    part(textOutput, values),
    part(jsonOutput, values),
    part(report, values),
    part(verify),
    part(asking, {
      question_functions: questionFunctions(cluster),
      host_questions: hostQuestions(cluster),
      early_questions: hasKubernetes ? 'early_questions "$1"' : '',
    }),
    part(main, {
      workers: workerNames(cluster),
      has_etcd: hasEtcd ? 'yes' : '',
      has_addresses_from_api: parts.itself === undefined ? '' : 'yes',
      ask_kubectl: [
        ...(hasKubernetes ? [ASK_KUBECTL] : []),
        ...(parts.itself === undefined ? [] : [askedOnly(cluster, 'ask')]),
      ].join('\n'),
      ask_cluster: hasKubernetes ? 'ask_cluster' : '',
      find_stuck_nodes: hasKubernetes ? 'find_stuck_nodes' : '',
      check_pulls: hasKubernetes ? 'for host in $masters $workers; do check_pulls; done' : '',
      afterwards: hasKubernetes ? kubernetesVerdicts(cluster) : parts.status.afterwards,
    }),
  ];
}

function kubernetesVerdicts(cluster: RunbookCluster): string {
  const { afterwards, workerVerdict = '' } = cluster.parts.status;
  return [
    'check_shared_state',
    'for host in $masters; do check_clients; done',
    afterwards,
    NODES.lines('check_workers', { workers: workerNames(cluster), worker_verdict: workerVerdict }),
    'check_cluster',
    'show_recent_changes',
    NODES.lines('check_kubeconfig', { has_expired: HAS_EXPIRED }),
  ].join('\n');
}

function workerNames({ workers }: RunbookCluster): string {
  return workers.map(({ name }) => name).join(' ');
}
