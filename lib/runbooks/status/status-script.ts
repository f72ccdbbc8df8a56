import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import { certificatesOf } from '../cluster';
import { missingKeys } from '../steps/backup';
import { HAS_ENDED } from '../steps/kubeconfig';
import { canLoseMore } from '../steps/members';
import { COPIES } from '../steps/processes';
import { extractBashMessages } from '../text';
import { addresses, askedOnly, remoteFunction } from '../script/addresses';
import { HELP, IS_KNOWN, KUBECTL, requirements } from '../script/beginning';
import { hostFunctions } from '../script/host-functions';
import { languageOf } from '../script/language';
import { toComment } from '../script/quote';
import { part } from '../script/script';
import { NODES } from './nodes';
import questionsSource from './host-questions.sh';
import verdicts from './verdicts.sh';
import status from './main.sh';
import transport from '../script/transport.sh';

const BASH = new BashFile(questionsSource);

/** The folder with the etcd certificates. */
function pkiOf({ places }: RunbookCluster): string {
  return places.ca.slice(0, places.ca.lastIndexOf('/'));
}

/** The checks that run on a host of this cluster. */
function questionsFor(cluster: RunbookCluster): string {
  const { hasKubernetes, hasEtcd, places, parts, unit = '' } = cluster;
  const { ca, certificate, key, clientPort: port, dataDir } = places;
  const pki = pkiOf(cluster);
  const filledBy = hasEtcd ? BASH.lines('filled_by', { data_dir: dataDir }) : '';
  const files = hasKubernetes ? `${certificatesOf(cluster)}/*.crt ${pki}/*.crt` : `${pki}/*.crt`;
  return [
    BASH.lines('first'),
    BASH.lines('programs', { unit }),
    hasEtcd ? BASH.lines('etcd', { ca, certificate, key, port }) : BASH.lines('servers'),
    BASH.lines('disks', { places: `${hasEtcd ? `${dataDir} ` : ''}/var/lib`, filled_by: filledBy }),
    BASH.lines('certificates', { files }),
    ...(hasKubernetes ? [BASH.lines('copies', { copies: COPIES })] : []),
    ...(hasEtcd ? [BASH.lines('pace'), BASH.lines('backups')] : []),
    parts.status.questions,
    BASH.lines('last'),
  ].join('\n');
}

/** The shell function that checks a worker. */
function askWorker({ unit = '', parts }: RunbookCluster): string {
  const questions = [
    BASH.lines('first'),
    BASH.lines('programs', { unit }),
    BASH.lines('disks', { places: '/var/lib', filled_by: '' }),
    BASH.lines('certificates', { files: '' }),
    'look_for kubelet',
    // With a node-local endpoint, the kubelet reaches the API through haproxy.
    'if [ -n "$(failing_units haproxy.service)" ]; then echo "stopped-haproxy yes"; echo "words-haproxy $(last_words haproxy)"; fi',
    parts.status.workerQuestions ?? '',
    BASH.lines('last'),
  ];
  return `ask_worker() {\n  ask_host "$1" << 'HOST'\n${questions.join('\n')}\nHOST\n}`;
}

/** The read-only script that reports the status of a cluster. */
export function statusScript(cluster: RunbookCluster): string {
  const { name, hasEtcd, hasKubernetes, parts, arbiter = '' } = cluster;
  const header = [
    `Checks the masters of ${name} and changes nothing.`,
    ...(parts.notice === undefined ? [] : [parts.notice.en]),
    '',
    'A line that begins with ! reports a problem and ends with what to do about it.',
    'Hosts are reached with ssh, or with the command in KVORUM_SSH, which is called with an address and a command to run.',
    'Messages are in Russian if LANG is Russian, or with --lang ru.',
    'Exit codes: 0 no problems, 4 problems found, 5 a master could not be checked.',
  ];
  const isAsked = parts.itself !== undefined;
  const { columns, verdict, afterwards, renewal } = parts.status;
  const checks = [
    part(verdicts, {
      arbiter,
      verdict,
      renewal,
      pki: pkiOf(cluster),
      data_dir: cluster.places.dataDir,
      missing_keys: missingKeys(cluster),
      may_lose_more: canLoseMore(cluster) ? 'yes' : '',
    }),
    part(status, {
      questions: questionsFor(cluster),
      workers: cluster.workers.map((worker) => worker.name).join(' '),
      worker_verdict: parts.status.workerVerdict ?? '',
      ask_worker: hasKubernetes ? askWorker(cluster) : '',
      columns: [...(hasEtcd ? ['etcd', 'version'] : []), ...columns, 'days'].join(' '),
      afterwards: hasKubernetes
        ? `${afterwards}\n${NODES.lines('check_kubeconfig', { has_ended: HAS_ENDED, cluster: name })}`
        : afterwards,
    }),
  ];
  return `${[
    `#!/usr/bin/env bash\n${toComment(header.join('\n'))}`,
    HELP,
    [
      requirements(5),
      'if [ "${1-}" = --lang ]; then language=${2-}; fi',
      '',
      ...(isAsked ? [IS_KNOWN, KUBECTL] : []),
      addresses(cluster, []),
      ...(isAsked ? [askedOnly(cluster, 'ask')] : []),
      "shared='addresses KVORUM_NAMES'",
      hostFunctions(cluster),
    ].join('\n'),
    part(transport, { remote: remoteFunction(cluster) }),
    languageOf(checks.flatMap(extractBashMessages)),
    ...checks,
  ].join('\n\n')}\n`;
}
