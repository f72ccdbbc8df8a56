// A repository of 1,000 files: 100 node groups, each with seven machines, a script and a rule for its team.
const { mkdirSync, writeFileSync } = require('node:fs');

const object = (version, kind, name, rest) =>
  `apiVersion: deckhouse.io/${version}\nkind: ${kind}\nmetadata:\n  name: ${name}\n${rest}`;

function filesOf(group) {
  const name = `team-${group}`;
  const machine = (i) => `  labels:
    role: ${name}
spec:
  address: 10.1.${group}.${i}
  credentialsRef:
    kind: SSHCredentials
    name: nodes
`;
  const nodes = `spec:
  nodeType: Static
  disruptions:
    approvalMode: Manual
  kubelet:
    maxPods: 110
  nodeTemplate:
    labels:
      example.com/team: ${name}
    taints:
      - { key: dedicated.deckhouse.io, value: ${name}, effect: NoExecute }
  staticInstances:
    count: 7
    labelSelector:
      matchLabels:
        role: ${name}
`;
  const script = `spec:\n  bundles: ['*']\n  nodeGroups: [${name}]\n  content: |\n    sysctl -w vm.max_map_count=262144\n`;
  const rule = `spec:\n  accessLevel: Editor\n  subjects:\n    - kind: Group\n      name: ${name}\n`;
  return [
    object('v1', 'NodeGroup', name, nodes),
    object('v1alpha1', 'NodeGroupConfiguration', `${name}.sh`, script),
    object('v1', 'ClusterAuthorizationRule', name, rule),
    ...[1, 2, 3, 4, 5, 6, 7].map((i) => object('v1alpha2', 'StaticInstance', `${name}-${i}`, machine(i))),
  ];
}

/** Prints the time of the whole process, without the time that writing the folder takes. */
module.exports = (read) => {
  const before = process.cpuUsage();
  mkdirSync('manifests', { recursive: true });
  for (let group = 0; group < 100; group++) {
    filesOf(group).forEach((text, i) => writeFileSync(`manifests/${group}-${i}.yaml`, text));
  }
  const writing = process.cpuUsage(before);
  read('manifests');
  const { user, system } = process.cpuUsage(writing);
  process.stdout.write(`${JSON.stringify({ cpu: (user + system) / 1000 })}\n`);
};
