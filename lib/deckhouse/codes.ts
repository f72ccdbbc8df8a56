import { defineFinding } from '../core/errors/finding-type';
import { NEWEST_MINOR, OLDEST_MINOR } from './known-releases';

/**
 * Codes of this module that do not belong to a rule for Deckhouse objects. The codes of rules are defined next to their
 * checks.
 */
export const DECKHOUSE = {
  unknownRelease: defineFinding('deckhouse', {
    code: 'KV3001',
    level: 'error',
    title: 'the library does not know this Deckhouse release',
    explanation:
      'Fields, versions of settings and defaults differ between releases, and the library knows those of ' +
      `1.${OLDEST_MINOR} to 1.${NEWEST_MINOR}. Later releases are treated like the newest of these.`,
    fix: 'name a minor release from 1.66 on, for example DeckhouseRelease.of("1.76")',
    source: 'kvorum',
  }),
  releaseNotNamed: defineFinding('deckhouse', {
    code: 'KV3002',
    level: 'warning',
    title: 'no Deckhouse release was set',
    explanation:
      'Objects are written for the default release. Another release may reject some fields, or interpret them ' +
      'differently.',
    fix: 'set the release that the cluster runs',
    source: 'kvorum',
  }),
  patchNotNamed: defineFinding('deckhouse', {
    code: 'KV3020',
    level: 'warning',
    title: 'a new cluster is installed from your own registry, and its release names no patch',
    explanation:
      'The library cannot know which patches that registry has, so it uses the installer of patch 0. Later patches ' +
      'fix installations that fail or hang.',
    fix: "name the newest patch that the registry has, for example DeckhouseRelease.of('1.77.10')",
    source: "Deckhouse's changelogs",
  }),
  apiVersion: defineFinding('deckhouse', {
    code: 'KV3003',
    level: 'error',
    title: 'an object has the wrong apiVersion or kind',
    explanation:
      'The release decides which apiVersion an object has. One that is newer than kvorum can be acknowledged by the name that the error gives, such as KV3003:NodeGroup.deckhouse.io/v2. The fields are then checked as in the known version.',
    _hasSubjects: true,
    fix: 'leave out apiVersion and kind: the construct writes those of the target release',
    source: 'the CRDs of the releases',
  }),
  noChart: defineFinding('deckhouse', {
    code: 'KV3004',
    level: 'error',
    title: 'an object of Deckhouse is outside any chart',
    explanation: 'A chart writes the objects below it.',
    fix: 'create it below a cdk8s.Chart',
    source: 'cdk8s',
  }),
  notBound: defineFinding('deckhouse', {
    code: 'KV3005',
    level: 'error',
    title: 'the objects of a distribution were requested before it was passed to a cluster',
    explanation: 'Its objects are created for a cluster, and there is none yet.',
    fix: 'pass it to a MultiMasterCluster first, then read its objects',
    source: 'kvorum',
  }),
  groupExists: defineFinding('deckhouse', {
    code: 'KV3006',
    level: 'error',
    title: 'a cluster has two node groups with the same name',
    explanation:
      'Names of node groups are unique in a cluster. The cluster itself creates `master` and `arbiter`, and dhctl ' +
      'those of its machines. A group with hosts can be described only once: next to the hosts, or by ' +
      'addNodeGroup.',
    fix:
      'choose another name, or describe the group in one place: `masters` of Deckhouse for `master`, otherwise ' +
      '`groups` next to the hosts',
    source: 'Kubernetes',
  }),
  dhctlNeedsDeckhouse: defineFinding('deckhouse', {
    code: 'KV3007',
    level: 'error',
    title: 'a dhctl infrastructure is used with a distribution other than Deckhouse',
    explanation: 'dhctl is the installer of Deckhouse.',
    fix: 'use an infrastructure that creates machines itself',
    source: 'kvorum',
  }),
  arbiterMachine: defineFinding('deckhouse', {
    code: 'KV3008',
    level: 'error',
    title: 'replicas and the infrastructure disagree about the arbiter',
    explanation:
      "With replicas: '2+arbiter' the infrastructure describes the arbiter's machine, otherwise it does not.",
    fix: "describe the arbiter's machine with replicas: '2+arbiter', and only then",
    source: 'kvorum',
  }),
  unreachedHosts: defineFinding('deckhouse', {
    code: 'KV3009',
    level: 'warning',
    title: 'workers are listed, but the cluster has no way to reach them',
    explanation:
      'A StaticInstance needs SSH credentials. Without them the host joins only if you bootstrap it by hand.',
    fix: 'set `ssh` of the hosts, or name SSHCredentials of the cluster in `existingCredentials` of Deckhouse; for hosts that the cluster cannot reach, set `joinBy` of their group; mark hosts that you join by hand with `bootstrapped: true`',
    source: 'kvorum',
  }),
  unknownMigration: defineFinding('deckhouse', {
    code: 'KV3021',
    level: 'error',
    title: 'the program does not say whether Yandex Cloud is migrated',
    explanation:
      'The migration of 1.78 writes the number and class of machines to cloudInstances of the permanent NodeGroups. ' +
      'Manifests for a cluster that is not migrated would erase them. The cluster is migrated if ' +
      '`kubectl get nodegroup master -o yaml` shows cloudInstances.',
    fix: 'set `migrated: true` in DhctlYandexCloud if the cluster is migrated, or `migrated: false` if it is new or not migrated yet',
    source: "Deckhouse's FAQ on migrating a cloud provider",
  }),
} as const;
