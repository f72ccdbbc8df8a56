import { BashFile } from '../../../runbooks/bash-file';
import { READ_FAILING_REQUESTS } from '../../../runbooks/status/questions/api-contact';
import type { Step } from '../../../runbooks/step';
import { restartFunctions } from '../../../runbooks/steps/static-pods';
import { text } from '../../../runbooks/text';
import { kubeadmApi } from '../../facts/kubeadm-api';
import type { KubeadmRunbookCluster } from '../cluster';
import type { AcceptedSettings } from '../settings/accepted';
import { useAcceptedSettings } from '../settings/accepted';
import { printInitConfiguration } from '../steps/manifest-settings';
import { checkCredentials, COMPARE_FILES, COMPARE_HOST } from './compare';
import credentialsSource from './credentials.sh';
import filesSource from './files.sh';

const FILES = new BashFile(filesSource);
const CREDENTIALS = new BashFile(credentialsSource);

const COMMON = {
  hosts: ['$node'],
  seconds: 120,
  back: text('the old files are in /var/lib/kvorum/before-repair'),
  effects: [],
};

type Lines<Name extends string> = Readonly<Record<Name, string>>;

/** Script lines that check and sign credentials, and that find the cluster's kubeadm settings. */
export function credentialLines(
  cluster: KubeadmRunbookCluster,
  accepted?: AcceptedSettings,
): Lines<'endpoint' | 'credentials' | 'sign_kubeconfig' | 'find_settings' | 'write_settings'> {
  const values = { api: kubeadmApi(cluster), pki: cluster.pki };
  return {
    endpoint: cluster.endpoint,
    credentials: checkCredentials(cluster),
    sign_kubeconfig: CREDENTIALS.lines('sign_kubeconfig', values),
    find_settings: CREDENTIALS.definition('find_settings', {
      use_accepted: accepted === undefined ? '' : useAcceptedSettings(accepted),
    }),
    write_settings: CREDENTIALS.lines('write_settings', {
      this_host: printInitConfiguration(cluster),
      patches: cluster.patches ?? '/etc/kvorum/patches',
    }),
  };
}

function fileLines({ pki }: KubeadmRunbookCluster): Lines<'replace_files' | 'functions'> {
  const replace = FILES.lines('replace_files', { pki });
  return { replace_files: replace, functions: `${COMPARE_FILES}\n${replace}` };
}

/** Script lines that ask the masters which version of each shared file is the right one. */
export function findAgreedFiles(cluster: KubeadmRunbookCluster): string {
  const authorities = ['ca', 'front-proxy-ca', ...(cluster.hasEtcd ? ['etcd/ca'] : [])];
  const shared = `${cluster.pki}/{{${authorities.join()}}.{crt,key},sa.key,sa.pub}`;
  return FILES.lines('find_agreed', { vote: FILES.lines('vote', { functions: COMPARE_FILES, shared }) });
}

/** The steps that restore the files of the host `$node`: shared keys first, because the others are verified with them. */
export function restoreFiles(cluster: KubeadmRunbookCluster, accepted?: AcceptedSettings): readonly Step[] {
  const files = fileLines(cluster);
  const credentials = {
    ...files,
    ...credentialLines(cluster, accepted),
    write_kubelet_kubeconfig: CREDENTIALS.definition('write_kubelet_kubeconfig'),
  };
  return [
    {
      ...FILES.step('restore_shared', { ...files, find_mismatches: FILES.definition('find_mismatches') }),
      ...COMMON,
      id: 'shared',
      title: text('The master has the keys and CAs that most masters have'),
      expect: text('`sha256sum` gives the same digests on all masters. A worker needs nothing.'),
    },
    {
      ...FILES.step('restore_files', { ...files, find_restorable: FILES.definition('find_restorable') }),
      ...COMMON,
      id: 'delivered',
      title: text('The host has the files that were delivered to it'),
      expect: text('Each file has the digest that /var/lib/kvorum/delivered/list has for it.'),
    },
    {
      ...CREDENTIALS.step('recreate_credentials', credentials),
      ...COMMON,
      id: 'certificates',
      title: text('The certificates and kubeconfigs of the master are intact'),
      expect: text('`kubeadm certs check-expiration` lists all of them. A worker needs nothing.'),
    },
    {
      ...CREDENTIALS.step('recreate_kubeconfig', credentials),
      ...COMMON,
      id: 'kubeconfig',
      title: text('The kubeconfig of the worker is intact'),
      expect: text('/etc/kubernetes/kubelet.conf names a certificate that the CA has signed. A master needs nothing.'),
    },
  ];
}

/** The step that sets kernel parameters, starts the services, and restarts what reads a restored file. */
export function restartServices({ places }: KubeadmRunbookCluster): Step {
  return {
    ...FILES.step('restart_services', {
      compare_host: COMPARE_HOST,
      find_outdated: `${READ_FAILING_REQUESTS}\n${FILES.definition('find_outdated_kubeconfigs')}`,
      find_problems: FILES.definition('find_problems'),
      restart_functions: restartFunctions(places),
    }),
    ...COMMON,
    id: 'services',
    title: text('The services run with the restored files'),
    expect: text('Each service is `active`, and systemd does not restart it.'),
    look: 'systemctl status kubelet',
  };
}
