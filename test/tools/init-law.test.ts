/**
 * The program of `kvorum init` has no line whose only purpose is safety. It states facts and choices, and the safe
 * settings are the library's defaults, so that a program written by hand has them too.
 */
import { ClusterApp } from 'kvorum';
import type { MultiMasterCluster } from 'kvorum';
import ts from 'typescript';

import type { Choices } from '../../lib/tools/scaffold/choices';
import { CHOICES, NEW_PROGRAM } from '../../lib/tools/scaffold/choices';
import { clusterProgram } from '../../lib/tools/scaffold/cluster-programs';
import { evaluate } from '../support/evaluate';

/**
 * All that a program may state, as `CLASS.prop`, `CLASS.method()` or a part. Add to this only what the user knows and the
 * library cannot. If every cluster should have a setting, make it a default.
 */
const FACTS_AND_CHOICES = {
  'what it consists of': `MultiMasterCluster MultiMasterCluster.{distribution,infrastructure,endpoint}
    Deckhouse Kubeadm ExistingHosts LibvirtHosts YandexCloud DhctlYandexCloud
    Kubeadm.network ClusterNetwork.flannel Deckhouse.cni Cni.cilium Cni.cilium.tunnelMode
    {ExistingHosts,LibvirtHosts,YandexCloud}.parts ExistingHosts.{platform,masters.bootstrapped} DhctlYandexCloud.layout`,
  names: `ExistingHosts.{masters,workers}.name Hostname LibvirtHosts.hypervisors.name YandexCloud.folderId
    DhctlYandexCloud.{cloudID,folderID,existingNetworkID,nodeGroups.name}`,
  addresses: `ExistingHosts.{masters,workers} ExistingHosts.{masters,workers}.address HostNetwork HostNetwork.{mac,addresses,gateway,dns}
    LibvirtHosts.{hypervisors.uri,bridge,subnet,gateway,dns,masters.addresses,workers.addresses} TimeSync TimeSync.servers
    YandexCloud.network.cidr DhctlYandexCloud.nodeNetworkCIDR ClusterNetwork.flannel.podSubnet Deckhouse.internalNetworkCIDRs
    Deckhouse.{install,controlPlaneManager.network}.{podSubnetCIDR,serviceSubnetCIDR} host.{name,address,parts}`,
  sizes: `MultiMasterCluster.replicas {LibvirtHosts,YandexCloud}.{masters,workers}.{cores,memory} YandexCloud.workers.count
    DhctlYandexCloud.nodeGroups.replicas DhctlYandexCloud.{masters,nodeGroups}.instanceClass.{cores,memory,platform}
    DhctlYandexCloud.masters.instanceClass.{diskType,diskSizeGB,etcdDiskSizeGb}`,
  versions: `Kubeadm.{kubernetesVersion,runtime} KubernetesVersion.of Deckhouse.{release,deckhouse.releaseChannel} DeckhouseRelease.of
    ContainerRuntime.containerdRelease ContainerRuntime.containerdRelease.{containerd,runc,cniPlugins}.version
    {ExistingHosts,LibvirtHosts,YandexCloud}.os MachineOs.{debian,ubuntu,flatcar} MachineOs.{debian,ubuntu,flatcar}.release
    LibvirtHosts.image.{url,checksumsUrl} YandexCloud.imageFamily DhctlYandexCloud.{masters,nodeGroups}.instanceClass.imageID`,
  'the login and the keys': `MultiMasterCluster.login.{user,jumpHost} LoginUser LoginUser.{name,admin,sshAuthorizedKeys}
    SudoRules SudoRules.{name,rules.user,rules.commands,rules.noPassword} ExistingHosts.ssh.{user,privateKey} SecretValue.fromEnv
    DhctlYandexCloud.{serviceAccountJSON,sshPublicKey} Kubeadm.secrets ClusterSecrets.fromDirectory`,
  'the endpoint':
    'NodeLocalEndpoint NodeLocalEndpoint.{port,public.virtualIp,public.subnet} Findings.of acknowledge:KV6108',
  'what is public': 'YandexCloud.{sshClients,apiClients,publicApi,masters.publicAddresses}',
  "the state's backend": `YandexCloud.backend S3Backend S3Backend.key state.{bucket,region,endpoints.s3}
    state.{skipCredentialsValidation,skipMetadataApiCheck,skipRegionValidation,skipRequestingAccountId,skipS3Checksum}`,
};

/** Expands `a.{b,c}` as a shell does. */
function expand(pattern: string): readonly string[] {
  const [braces, list] = /\{([^}]*)\}/.exec(pattern) ?? [];
  return braces === undefined ? [pattern] : list!.split(',').flatMap((one) => expand(pattern.replace(braces, one)));
}

const ALLOWED = Object.values(FACTS_AND_CHOICES).flatMap((text) => text.split(/\s+/).flatMap(expand));

/** Everything that a program constructs, calls, assigns, or sets as a prop. */
function listStatements(program: string): readonly string[] {
  const found: string[] = [];
  const visit = (node: ts.Node, outer: string): void => {
    let path = outer;
    if (ts.isNewExpression(node) || ts.isCallExpression(node)) {
      const callee = node.expression.getText();
      path = callee.endsWith('.acknowledge') ? `acknowledge:${node.arguments![0]!.getText().slice(1, -1)}` : callee;
      if (callee !== 'host') found.push(path);
    } else if (ts.isVariableDeclaration(node) || ts.isFunctionDeclaration(node)) {
      path = node.name!.getText();
    } else if (ts.isPropertyAssignment(node) || ts.isShorthandPropertyAssignment(node)) {
      path = `${outer}.${node.name.getText()}`;
      const value = ts.isPropertyAssignment(node) ? node.initializer : node;
      const items = ts.isArrayLiteralExpression(value) ? value.elements : [value];
      if (!items.some((item) => ts.isObjectLiteralExpression(item) && item.properties.length > 0)) found.push(path);
    } else if (ts.isBinaryExpression(node)) {
      found.push(node.getText());
    }
    node.forEachChild((child) => visit(child, path));
  };
  visit(ts.createSourceFile('cluster.ts', program, ts.ScriptTarget.Latest, true), '');
  return found;
}

const findOthers = (program: string): readonly string[] =>
  listStatements(program).filter((one) => !ALLOWED.includes(one));

const USUAL = { name: 'my-cluster', cluster: 'prod', masters: 3, ci: 'none', esm: false } as const;
const KUBEADM = CHOICES.infrastructure.flatMap((infrastructure) =>
  CHOICES.os
    // The cloud has no public image of Flatcar.
    .filter((os) => infrastructure !== 'yandex' || os !== 'flatcar')
    .map((os): Choices => {
      const release = NEW_PROGRAM.kubeadm;
      return { ...USUAL, distribution: 'kubeadm', infrastructure, os, release };
    }),
);
const DECKHOUSE = (['hosts', 'yandex'] as const).map((infrastructure): Choices => ({
  ...USUAL,
  distribution: 'deckhouse',
  infrastructure,
  os: 'ubuntu',
  release: NEW_PROGRAM.deckhouse,
}));
const ALL = [...KUBEADM, ...DECKHOUSE];
const VARIANTS = [
  ...ALL,
  ...ALL.map((one) => ({ ...one, masters: 1 })),
  ...DECKHOUSE.map((one) => ({ ...one, release: '1.78' })),
];

type Edit = readonly [from: string | RegExp, to: string];

/** The safety that each cluster must have, as the lines that would ask for it. */
function safetyLines({ distribution, infrastructure, os }: Choices): readonly Edit[] {
  const add = (owner: string, props: string): Edit => [new RegExp(`new ${owner}\\([^{]*\\{`), `$& ${props},`];
  const zones = "zones: ['ru-central1-a', 'ru-central1-d', 'ru-central1-e']";
  const common: readonly Edit[] = [
    [/^/, "import { AuditPolicy } from 'kvorum/audit';\n"],
    add('MultiMasterCluster', 'audit: AuditPolicy.recommended()'),
  ];
  if (distribution === 'deckhouse')
    return [...common, ...(infrastructure === 'yandex' ? [add('DhctlYandexCloud', zones)] : [])];
  const inCloud: readonly Edit[] = [
    add('YandexCloud', `${zones}, hostnamePrefix: 'prod', serialConsole: false`),
    [/new S3Backend\(.*\)/, "$&.addOverride('use_lockfile', true)"],
  ];
  const selfUpdating: readonly Edit[] = [
    [/^/, "import { UpdateReboots } from 'kvorum/machine';\n"],
    ['const parts = [', "$& new UpdateReboots({ window: 'never' }),"],
    add('Kubeadm', "masterReboots: 'runbook'"),
  ];
  return [
    ...common,
    add('MultiMasterCluster', "etcd: { backup: { minimumFree: 17, namespace: 'kube-system' } }"),
    add(
      'Kubeadm',
      "hardening: true, certificateRenewal: true, drainWatches: true, hostsFile: 'masters', clientCa: 'signing'",
    ),
    ...(infrastructure === 'yandex' ? inCloud : []),
    ...(os === 'flatcar' ? selfUpdating : []),
  ];
}

function edited(program: string, edits: readonly Edit[]): string {
  return edits.reduce((text, [from, to]) => {
    expect(text).toMatch(from);
    return text.replace(from, to);
  }, program);
}

/** These files note which values are defaults. A `.bu` file is the source of a `.ign` file. */
const NOT_COMPARED = /(?:assumed-zones\.txt|report\.json|shape\.json|\.bu)$/;

/** The files of a program. The order of units in an Ignition config has no meaning. */
function outputOf(program: string): ReadonlyMap<string, string> {
  const app = ClusterApp.forTesting();
  evaluate<{ cluster: (app: ClusterApp) => MultiMasterCluster }>(program).cluster(app);
  const sortUnits = (key: string, value: { name: string }[]) =>
    key === 'units' ? value.toSorted((a, b) => a.name.localeCompare(b.name)) : value;
  const files = app.render().filter(({ path }) => !NOT_COMPARED.test(path));
  return new Map(
    files.map(({ path, text }) => [path, path.endsWith('.ign') ? JSON.stringify(JSON.parse(text, sortUnits)) : text]),
  );
}

function listDifferences(one: string, other: string): readonly string[] {
  const [a, b] = [outputOf(one), outputOf(other)];
  return [...new Set([...a.keys(), ...b.keys()])].filter((path) => a.get(path) !== b.get(path));
}

test.each(VARIANTS)(
  '$distribution $release, $masters on $infrastructure with $os: it states only facts and choices',
  (choices) => {
    expect(findOthers(clusterProgram(choices))).toEqual([]);
  },
);

test('each fact or choice on the list is in a program', () => {
  const stated = new Set(VARIANTS.flatMap((choices) => listStatements(clusterProgram(choices))));
  expect(ALLOWED.filter((one) => !stated.has(one))).toEqual([]);
});

describe.each(ALL)('$distribution on $infrastructure with $os', (choices) => {
  const program = clusterProgram(choices);

  test('has the same output as with the lines for safety', () => {
    expect(listDifferences(program, edited(program, safetyLines(choices)))).toEqual([]);
  });

  test('would break the law with any of those lines', () => {
    for (const edit of safetyLines(choices).filter(([, to]) => !to.startsWith('import '))) {
      expect(findOthers(edited(program, [edit]))).not.toEqual([]);
    }
  });
});

test.each(['hardening: false', 'drainWatches: false'])('the comparison notices %s', (line) => {
  const program = clusterProgram(KUBEADM[0]!);
  expect(listDifferences(program, edited(program, [['new Kubeadm({', `$& ${line},`]]))).not.toEqual([]);
});
