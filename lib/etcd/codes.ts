import { defineFinding } from '../core/errors/finding-type';

/** etcd codes: versions, the restore Pod, backups, external clusters. */
export const ETCD = {
  unknownVersion: defineFinding('etcd', {
    code: 'KV4501',
    level: 'error',
    title: 'the version of etcd is not known',
    explanation:
      'The version decides which tool restores, and with which flags. A wrong one can restore an empty ' +
      'store without an error.',
    fix: 'name the minor version that runs, for example EtcdVersion.V3_5',
    source: 'kvorum',
  }),
  floatingImage: defineFinding('etcd', {
    code: 'KV4502',
    level: 'error',
    title: 'an image has no tag, or the tag latest',
    explanation:
      'The image behind `latest` changes without notice: a new minor version of etcd ' + 'restores with another tool.',
    fix: 'name a tag of one version, or a digest',
    source: 'kvorum',
  }),
  otherImageVersion: defineFinding('etcd', {
    code: 'KV4503',
    level: 'error',
    title: 'the image tag names a different etcd version',
    explanation:
      'The version decides the commands that the image runs. With the wrong ones a restore can ' +
      'succeed and restore nothing.',
    fix: 'use an image tag and a version that match',
    source: 'etcd 3.6: `etcdctl snapshot restore` prints help and exits 0',
  }),
  notSupported: defineFinding('etcd', {
    code: 'KV4504',
    level: 'error',
    title: 'this etcd version does not support the option',
    explanation: 'The flag exists only in later versions, which the message names.',
    fix: 'use the version that the message names or a later one, or leave the option out',
    source: 'etcdctl and etcdutl',
  }),
  faultyPatch: defineFinding('etcd', {
    code: 'KV4505',
    level: 'warning',
    title: 'this patch version of etcd has a known bug',
    explanation:
      'Kubernetes recommends at least 3.4.22. Members of 3.5.0 to 3.5.2 can end up with different data. Up to 3.5.25, an upgrade to 3.6 can bring back ' +
      'removed members, and up to 3.5.19 it can turn members into learners.',
    fix: 'with kubeadm, raise kubernetesVersion: the upgrade to 1.34 installs a fixed etcd 3.5 first, so you can acknowledge this until then; otherwise install the newest patch version, one member at a time',
    source: 'etcd, issues 13766, 19557 and 20793',
  }),
  unknownPatch: defineFinding('etcd', {
    code: 'KV4506',
    level: 'warning',
    title: 'the patch version of an external etcd is not known',
    explanation:
      'Early patch versions of 3.4 and 3.5 can corrupt data, and distributions still ship some. The library can only warn of those that you name.',
    fix: "name it, for example EtcdVersion.of('3.5.26')",
    source: "Kubernetes' documentation on operating etcd",
  }),
  restorePodInKubeSystem: defineFinding('etcd', {
    code: 'KV4511',
    level: 'error',
    advice: true,
    title: 'a restore Pod is in kube-system',
    explanation:
      'A store with an old state next to the running etcd Pods is easily mistaken for one of them: by ' +
      'label selectors, by scripts that pick a Pod named etcd, and by people.',
    fix: 'put it into a separate namespace',
    source: 'kvorum',
  }),
  backupInTheWay: defineFinding('etcd', {
    code: 'KV4521',
    level: 'error',
    title: 'the backup folder belongs to the cluster itself',
    explanation:
      'A restore rejects a data directory that is not empty, clearing it would remove the backups, and ' +
      'the kubelet reads every file in its manifests folder as a Pod.',
    fix: 'name a separate folder, preferably on another disk',
    source: 'etcd, kubelet',
  }),
  onlyOnTheNode: defineFinding('etcd', {
    code: 'KV4522',
    level: 'warning',
    title: 'backups stay on the node where they were made',
    explanation: 'They are lost with the node.',
    fix: 'set `offCluster` to a ResticRepository or RcloneRemote',
    source: 'kvorum',
  }),
  plainCopy: defineFinding('etcd', {
    code: 'KV4523',
    level: 'error',
    advice: true,
    title: 'backups leave the cluster unencrypted',
    explanation:
      "A snapshot holds every object. On Deckhouse that includes the CA keys and the nodes' SSH key, so anybody who can read " +
      'the storage can take over the cluster.',
    fix: 'encrypt it with AgeEncryption, copy it with ResticRepository, or acknowledge that the remote itself encrypts',
    source: 'kvorum',
  }),
  drillCannotDecrypt: defineFinding('etcd', {
    code: 'KV4524',
    level: 'error',
    title: 'a restore drill cannot decrypt the backup',
    explanation: 'A backup is only proven by restoring it. The drill needs the private key to decrypt it.',
    fix: 'name a Secret with a private key in AgeEncryption, or run the drill outside the cluster',
    source: 'age',
  }),
  drillReadsOneNode: defineFinding('etcd', {
    code: 'KV4525',
    level: 'error',
    title: 'a restore drill would look for the backup on a node that may not have it',
    explanation:
      'Without an off-cluster copy, a backup exists only on the node that made it. Name that node, or ' +
      'configure an off-cluster copy.',
    fix: 'name the node that makes the backup, or configure an off-cluster copy',
    source: 'kvorum',
  }),
  privateKeyForPublic: defineFinding('etcd', {
    code: 'KV4526',
    level: 'error',
    title: 'a private key is given where a public one is expected',
    explanation:
      'Recipients are public keys, `age1...`. A private key that was written into a program must be ' +
      'replaced: create a new pair with age-keygen.',
    fix: 'create a new pair with age-keygen, and give its public key',
    source: 'age',
  }),
  loopbackEndpoint: defineFinding('etcd', {
    code: 'KV4527',
    level: 'error',
    title: "the etcd endpoint is the Pod's loopback address",
    explanation:
      'The Pod has its own network, so only the restored store is on its loopback interface. CronJobs for an ' +
      'endpoint on loopback must run in the host network.',
    fix: 'leave the endpoint out to use the address of the node, set that address, or set `hostNetwork`',
    source: 'Kubernetes',
  }),
  volatileFolder: defineFinding('etcd', {
    code: 'KV4528',
    level: 'error',
    advice: true,
    title: 'backups are in a folder that does not survive a reboot',
    explanation:
      '/run and /dev/shm are in memory, and the system cleans /tmp. But a backup is often needed right after ' +
      'machines have rebooted.',
    fix: 'name a folder on a disk, for example /var/backups/etcd',
    source: 'file-hierarchy(7)',
  }),
  unknownTimeZone: defineFinding('etcd', {
    code: 'KV4529',
    level: 'error',
    title: 'a time zone does not exist',
    explanation: 'The API server rejects a CronJob with it. Zones are named after places: Europe/Moscow, not MSK.',
    fix: 'write a name of the IANA database, for example Europe/Moscow or Etc/UTC',
    source: 'kube-apiserver; the IANA time zone database',
  }),
  plainKeys: defineFinding('etcd', {
    code: 'KV4530',
    level: 'error',
    title: 'control plane keys would be in an unencrypted backup',
    explanation:
      'Anybody with the key of the CA can become an administrator of the cluster. So it is only stored encrypted, ' +
      'both on the node and outside the cluster.',
    fix: 'encrypt the backup with AgeEncryption, or leave the files out',
    source: 'kvorum',
  }),
  noNamespace: defineFinding('etcd', {
    code: 'KV4532',
    level: 'error',
    title: 'a Pod that reads etcd backups has no namespace',
    explanation:
      'It would go to the namespace of the kubectl context, usually default. There Deckhouse rejects host paths, and ' +
      'everybody with the role edit could read every Secret of the snapshot.',
    fix: 'set `namespace`, on the construct or on its chart',
    source: 'kvorum',
  }),
  rejectedHostPath: defineFinding('etcd', {
    code: 'KV4533',
    level: 'error',
    advice: true,
    title: "the Pod Security policy of a backup's namespace rejects host paths",
    explanation:
      "Deckhouse's default policy is Baseline in all but the system namespaces. The CronJob is accepted, but none of its " +
      'Pods, so no copy is ever made.',
    fix: "set namespace: 'kube-system', or acknowledge this if the namespace is labeled security.deckhouse.io/pod-policy=privileged",
    source: "Deckhouse's module admission-policy-engine",
  }),
  optionOfLocalMember: defineFinding('etcd', {
    code: 'KV4534',
    level: 'error',
    title: 'a backup option does not apply to an external etcd',
    explanation:
      "The backup of an external etcd takes the members and the client's files from its connection. The node has no " +
      "server certificate with which the restored store could be served on the node's network.",
    fix: 'leave the option out',
    source: 'kvorum',
  }),
  maybeNoShell: defineFinding('etcd', {
    code: 'KV4531',
    level: 'warning',
    title: 'the restic image may have no shell',
    explanation:
      'Scripts run restic to copy and fetch backups. If the image contains nothing but restic, they cannot start, ' +
      'and no backup leaves the cluster. The official image has /bin/sh.',
    fix: 'use restic/restic or an image with /bin/sh; if this image has it, acknowledge this',
    source: 'kvorum',
  }),
  notASnapshot: defineFinding('etcd', {
    code: 'KV4512',
    level: 'error',
    title: 'the file for a restore Pod is not a snapshot',
    explanation:
      'The Pod gives the file to etcd unchanged. An archive has to be unpacked, and an encrypted file decrypted: ' +
      'on the node, or in the Pod, which needs an image and a key for that. Files of a running etcd change while ' +
      'they are read.',
    fix: 'name a file from `etcdctl snapshot save`',
    source: 'etcd',
  }),
  copyOfMember: defineFinding('etcd', {
    code: 'KV4514',
    level: 'warning',
    title: 'a restore Pod reads the database of a member in place',
    explanation: 'If etcd is running there, the file changes while it is read, and the restored data may be damaged.',
    fix: 'copy the file elsewhere first; if etcd is stopped, acknowledge this',
    source: 'etcd',
  }),
  restoreCannotDecrypt: defineFinding('etcd', {
    code: 'KV4513',
    level: 'error',
    title: 'a restore Pod cannot decrypt the snapshot',
    explanation: 'Backups are encrypted for public keys. Only the private key of one of them opens them.',
    fix: 'name a Secret with a private key in AgeEncryption, in the namespace of the Pod',
    source: 'age',
  }),
  memberCount: defineFinding('etcd', {
    code: 'KV4541',
    level: 'error',
    title: 'a cluster should not have this number of members',
    explanation:
      'An even number tolerates no more failures than the odd one below it, and every write waits for a majority.',
    fix: 'choose 3 or 5; 1 for tests, 7 at most',
    source: 'etcd',
  }),
  duplicateMember: defineFinding('etcd', {
    code: 'KV4542',
    level: 'error',
    title: 'two members have the same name or address',
    explanation:
      'Names and addresses of members are unique. Otherwise etcd refuses to start, or two members ' +
      'replace each other in turn.',
    fix: 'give every member a unique name and address',
    source: 'etcd',
  }),
  sharedToken: defineFinding('etcd', {
    code: 'KV4543',
    level: 'error',
    title: "the cluster token is etcd's default token",
    explanation:
      'The token keeps out members of other clusters, and members from before a restore. etcd-cluster is the ' +
      'default. Choose a unique one, and a new one at each restore.',
    fix: 'choose a unique token, and a new one at each restore',
    source: 'etcd: a restored cluster with the old token takes a forgotten member back, and both hold different data',
  }),
  missingSan: defineFinding('etcd', {
    code: 'KV4544',
    level: 'error',
    title: 'the certificate of a member lacks an address under which it is reached',
    explanation:
      'Clients and peers check the name or address that they connect to. Behind a TCP load balancer, ' +
      "the server certificate of every member must also name the balancer's host.",
    fix: 'reissue it with the SANs that the error lists',
    source: 'TLS; etcd: `x509: certificate is valid for ..., not ...`',
  }),
  badCertificate: defineFinding('etcd', {
    code: 'KV4545',
    level: 'error',
    title: 'the certificate of a member cannot be used',
    explanation:
      'It must be a PEM certificate that is valid for servers and clients: peers connect to each other, ' +
      "and etcd's gateway connects to itself with the server certificate.",
    fix: 'issue a PEM certificate that is valid for servers and for clients',
    source: 'etcd',
  }),
  badEndpoint: defineFinding('etcd', {
    code: 'KV4546',
    level: 'error',
    title: 'the API server cannot use an etcd endpoint',
    explanation:
      'Endpoints are URLs with https, a host and a port. Without a scheme, or with http, certificates ' +
      'are not used: the connection is unprotected, or fails.',
    fix: 'write a URL with https, a host and a port',
    source: 'kube-apiserver, kubeadm',
  }),
  singleMember: defineFinding('etcd', {
    code: 'KV4547',
    level: 'warning',
    title: 'an external etcd has a single member',
    explanation: 'The cluster stops with it, and is lost with its disk. Use a single member only for tests.',
    fix: 'use 3 or 5 members',
    source: 'etcd',
  }),
} as const;
