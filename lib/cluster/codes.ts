import { defineFinding } from '../core/errors/finding-type';

/** Codes of the cluster as a whole. */
export const CLUSTER = {
  notNamed: defineFinding('cluster', {
    code: 'KV2501',
    level: 'warning',
    title: 'the release or the infrastructure of a cluster was not set',
    explanation:
      'The cluster is then a Deckhouse cluster of the default release on static hosts that are managed elsewhere.',
    fix:
      'set both: distribution: new Deckhouse({ release: DeckhouseRelease.V1_76 }), infrastructure: new ' +
      'ExistingHosts(...)',
    source: 'kvorum',
  }),
  notDeckhouse: defineFinding('cluster', {
    code: 'KV2502',
    level: 'error',
    title: 'a cluster of another distribution has no Deckhouse objects',
    explanation: 'Node groups and module settings belong to Deckhouse.',
    fix: 'use the properties of the other distribution',
    source: 'kvorum',
  }),
  badRole: defineFinding('cluster', {
    code: 'KV2503',
    level: 'error',
    title: 'a strategy does not implement its interface',
    explanation:
      'distribution, infrastructure and endpoint must be objects of classes that implement IDistribution, ' +
      'IInfrastructure and IApiEndpoint of kvorum/roles.',
    fix: 'pass an object of a class that implements IDistribution, IInfrastructure or IApiEndpoint',
    source: 'kvorum',
  }),
  strategyFailed: defineFinding('cluster', {
    code: 'KV2504',
    level: 'error',
    title: 'a strategy of a cluster failed',
    explanation: 'The message comes from the strategy, a class outside this library.',
    fix: 'correct the class of the strategy, or its props',
    source: 'kvorum',
  }),
  secretsChartTaken: defineFinding('cluster', {
    code: 'KV2505',
    level: 'error',
    title: 'the name of the chart for secrets is already used',
    explanation:
      'Objects of the cluster with secrets are in a second chart, whose id is that of the cluster with `-secrets`.',
    fix: 'give the cluster or the other construct another id',
    source: 'kvorum',
  }),
  sharedAddress: defineFinding('cluster', {
    code: 'KV2506',
    level: 'warning',
    title: 'hosts of two clusters have the same address',
    explanation:
      'One machine would be set up for both clusters, and the second one would take it from the first. If the ' +
      'clusters are at sites with the same private networks, two machines may have the same address: acknowledge ' +
      'this.',
    fix: 'correct the address, or acknowledge this if the clusters are in different networks',
    source: 'our own',
  }),
  sharedName: defineFinding('cluster', {
    code: 'KV2507',
    level: 'warning',
    title: 'hosts of two clusters have the same full name',
    explanation:
      'Both clusters work, but a DNS name leads to a single machine. Short names such as master-0 may repeat.',
    fix: 'give each host a unique name, or acknowledge this',
    source: 'our own',
  }),
  plainApp: defineFinding('cluster', {
    code: 'KV2508',
    level: 'error',
    advice: true,
    title: 'only the manifests of a cluster were written',
    explanation:
      'A plain cdk8s.App writes manifests only. The runbooks and the files for hosts and for the installer are ' +
      'missing, so the program exits with 1. Acknowledge this if you only need the manifests.',
    fix: "create the cluster in a ClusterApp; if its files have no secrets, you can instead call OutputFiles.write(app, 'kvorum.out') after app.synth()",
    source: 'kvorum',
  }),
  duplicateName: defineFinding('cluster', {
    code: 'KV2510',
    level: 'error',
    title: 'two clusters of an app have the same name',
    explanation: 'Commands, the lock and the output folders know a cluster by its name.',
    fix: 'give each cluster its own `name`',
    source: 'kvorum',
  }),
  keptName: defineFinding('cluster', {
    code: 'KV2511',
    level: 'warning',
    title: 'a running cluster keeps its former name',
    explanation:
      'Its machines, its Terraform state, its backups and its manifest files are named after its construct, so `name` ' +
      'is ignored. Only the lock shows that: without the lock, the program would describe another cluster.',
    fix: 'leave out `name` for this cluster',
    source: 'kvorum',
  }),
  renamedStacks: defineFinding('cluster', {
    code: 'KV2512',
    level: 'error',
    advice: true,
    title: 'a new name would separate a cluster from its Terraform states',
    explanation:
      "The IDs of a cluster's stacks begin with its name, and so do the keys of their states. Terraform would start with " +
      'empty states, and create every machine a second time.',
    fix: 'keep the former name: with `name`, the construct can have any id. Acknowledge this only after you have moved the states',
    source: 'kvorum',
  }),
  missesReleaseNamespace: defineFinding('cluster', {
    code: 'KV2520',
    level: 'warning',
    title: 'objects of a Helm chart miss the namespace of its release',
    explanation:
      '`namespace` of `Helm` only tells the templates the namespace. Objects whose templates do not name it get the ' +
      'namespace of the cdk8s Chart, or else that of the kube context.',
    fix: 'put `Helm` into a Chart with the same `namespace`; acknowledge this if the kinds have no namespace',
    source: 'kvorum',
  }),
  hookInPlainApp: defineFinding('cluster', {
    code: 'KV2521',
    level: 'error',
    advice: true,
    title: 'a plain App would write a Helm hook that must not be applied',
    explanation:
      'Delete, rollback and test hooks run as soon as they are applied, and may uninstall their chart. ClusterApp ' +
      'leaves them out, but a plain cdk8s.App writes every object.',
    fix: 'use ClusterApp; acknowledge this if the tool that applies the manifests understands Helm hooks',
    source: 'kvorum',
  }),
  ignoredPolicies: defineFinding('cluster', {
    code: 'KV2530',
    level: 'error',
    advice: true,
    title: 'the Pod network does not enforce the NetworkPolicies of the program',
    explanation:
      'The API accepts a NetworkPolicy with any Pod network, but flannel ignores it: every Pod can still reach every ' +
      'other. For policies that are in the lock already, this is a warning.',
    fix: "for a new cluster, use Cilium or Calico. Otherwise add a controller for policies, such as kube-network-policies or Deckhouse's module network-policy-engine; or remove the policies, or acknowledge this",
    source: 'flannel, README',
  }),
} as const;
