/** Stubs of the programs that `apply.sh` calls, and their answers in Terraform's formats. Their files are in the folder of the test. */
import type { AppliedCluster, CloudFacts } from '../../lib/terraform/apply-script';
import { applyScript } from '../../lib/terraform/apply-script';
import type { ClusterStack } from '../../lib/terraform/cluster-stacks';

// Like Terraform with a backend, it knows no state before `init`. The file `after` is what the cloud has once an apply has run.
const TERRAFORM = `#!/bin/bash
stack=\${1#-chdir=}
case "\${*:2}" in
  'init -input=false -no-color')
    [ ! -e "$stack/no-backend" ] && touch "$stack/ready" || exit 1
    [ -e "$stack/.terraform.lock.hcl" ] || [ ! -e "$stack/newest" ] || cat "$stack/newest" > "$stack/.terraform.lock.hcl"
    ;;
  'plan -input=false -no-color -detailed-exitcode -out=kvorum.tfplan'*)
    echo "$*" >> "$stack/plans"
    [ -e "$stack/ready" ] && [ ! -e "$stack/invalid" ] || exit 1
    echo "a key \${*:7}" > "$stack/kvorum.tfplan"
    [ -e "$stack/unchanged" ] || exit 2
    ;;
  'plan -input=false -no-color -refresh-only -lock=false -out=kvorum-refresh.tfplan')
    [ -e "$stack/ready" ] && echo 'a key' > "$stack/kvorum-refresh.tfplan"
    ;;
  'show -json kvorum.tfplan' | 'show -json kvorum-refresh.tfplan')
    [ -e "$stack/$4" ] && changes=$(cat "$stack/changes") && [ -n "$changes" ] || exit $?
    echo "\${changes%\\}},\\"prior_state\\":$(cat "$stack/cloud"),\\"configuration\\":{\\"provider_config\\":{}}}"
    ;;
  'apply -input=false -no-color -parallelism='*' kvorum.tfplan')
    read -r _ _ options < "$stack/kvorum.tfplan" || exit 1
    echo "$*" >> "$stack/applies"
    echo apply \${options##*.} >> "$(dirname "$0")/journal"
    touch "$stack/applied"
    while [ -e "$stack/hangs" ]; do sleep 0.05; done
    [ ! -e "$stack/after" ] || cat "$stack/after" > "$stack/cloud"
    [ ! -e "$stack/fails" ]
    ;;
  'state pull') if [ ! -e "$stack/ready" ] || [ -e "$stack/lost" ]; then exit 1; fi; cat "$stack/state" ;;
  *) unknown_command "$@" ;;
esac
`;

// A master is down while there is a file for it.
const REACH = `#!/bin/bash
[[ $* = 'curl '*' https://'*:6443/readyz ]] || unknown_command "$@"
cat > /dev/null
url=\${!#} address=\${url#https://}
echo "$address" >> "$(dirname "$0")/asked"
[ ! -e "$(dirname "$0")/down-\${address%%:*}" ]
`;

// It only grows filesystems.
const SSH = `#!/bin/bash
[[ $2 =~ sudo\\ -n\\ bash\\ -s\\ ([0-9]+) ]] && grep xfs_growfs > /dev/null || unknown_command "$@"
if [ -e "$(dirname "$0")/no-ssh" ]; then echo 'Connection refused' >&2 && exit 255; fi
echo "grow $1 \${BASH_REMATCH[1]}" >> "$(dirname "$0")/journal"
`;

/**
 * A stand-in for kubectl. The file `nodes` lists the nodes, and `context` has the CA. The files `down-NODE`, `cordoned-NODE`,
 * `marked-NODE` (a script has cordoned it), `blocked-NODE` (its drain fails) and `silent-NODE` (it is still Ready, but renews no lease) are their states.
 */
export const KUBECTL = `#!/bin/bash
cd "$(dirname "$0")" || exit
unknown() { echo "kubectl $*" >> "\${UNKNOWN_COMMANDS:-/dev/stderr}" && exit 127; }
if [[ $* = 'config view --minify --flatten -o jsonpath='* ]]; then exec cat context; fi
[ "$1" = --request-timeout=15s ] || unknown "$@"
shift
nodes=$(cat nodes)
exists() { [[ " $nodes " = *" $1 "* ]]; }
status() { if [ -e "down-$1" ]; then echo -n False; else echo -n True; fi; }
case $* in
  'get nodes -o jsonpath={range '*) for node in $nodes; do echo -n "$node=$(status "$node") "; done ;;
  'get nodes --field-selector=spec.unschedulable=true '*managedFields*)
    for node in $nodes; do [ ! -e "marked-$node" ] || echo "$node kubelet kvorum-drain "; done ;;
  'get nodes '*' -o jsonpath={.status.conditions'*) exists "$3" && status "$3" ;;
  'get node '*' --ignore-not-found -o name') ! exists "$3" || echo "node/$3" ;;
  'patch node '*' --field-manager=kvorum-drain '*) exists "$3" && { [ -e "cordoned-$3" ] || touch "cordoned-$3" "marked-$3"; } ;;
  'drain '*' --ignore-daemonsets --delete-emptydir-data --timeout='[1-9]*s)
    exists "$2" && touch "cordoned-$2" && echo "drain $2" >> journal && [ ! -e "blocked-$2" ] ;;
  'uncordon '*) exists "$2" && rm -f "cordoned-$2" "marked-$2" && echo "uncordon $2" >> journal ;;
  '--namespace kube-node-lease get lease '*' -o jsonpath={.spec.renewTime}')
    exists "$5" && if [[ -e down-$5 || -e silent-$5 ]]; then echo -n 0; else echo -n $$; fi ;;
  *) unknown "$@" ;;
esac
`;

/** The stubs by their file names. */
export const STUBS = { terraform: TERRAFORM, reach: REACH, ssh: SSH, kubectl: KUBECTL };

const MACHINE = {
  type: 'yandex_compute_instance',
  disk: 'yandex_compute_disk',
  stops: ['"platform_id":"[^"]*"', '"resources":\\[[^]]*"cores":[^]]*]'],
  setup: 'ignition',
  joinsAtBoot: true,
  withoutConfig: {},
} as const;

const CLOUD: CloudFacts = {
  folderId: 'b1g',
  namedTypes: [MACHINE.type, MACHINE.disk],
  namePattern: ({ master, hosts }) => (master === undefined ? 'prod-worker-[0-9]+' : `prod-${hosts[0]}(-etcd)?`),
  ruleType: 'yandex_vpc_security_group_rule',
  apiBalancer: undefined,
  targetGroups: [],
  findLookup: () => undefined,
  startCommand: 'yc compute instance start --id',
  formerZones: "['a', 'b']",
  hasGateways: false,
};

/** The script of the cluster `prod` in the folder `b1g`. */
export function renderScript(stacks: readonly ClusterStack[], more: Partial<AppliedCluster> = {}): string {
  return applyScript(MACHINE, CLOUD, { name: 'prod', folder: 'prod', stacks, ...more });
}

export const masterStack = (i: number): ClusterStack => ({
  ...{ id: `master-${i}`, path: '' },
  ...{ hosts: [`master-${i}`], master: `10.0.0.${i}` },
});

export interface Resource {
  readonly module?: string;
  readonly type: string;
  readonly name: string;
  readonly values: object;
}

export function machineOf(host: string, more: object = {}): Resource {
  const values = { folder_id: 'b1g', id: `id-${host}`, name: `prod-${host}`, status: 'running', ...more };
  return { type: MACHINE.type, name: host.replace('-', '_'), values };
}

/** As `terraform state pull` prints them. */
export function renderState(resources: readonly Resource[]): string {
  const list = resources.map(({ module, type, name, values }) => {
    return { module, mode: 'managed', type, name, instances: [{ attributes: values }] };
  });
  return JSON.stringify({ version: 4, resources: list }, undefined, 2);
}

/** As a plan has them in `prior_state`. */
export function renderPriorState(resources: readonly Resource[]): string {
  const list = resources.map(({ module, type, name, values }) => {
    return { address: [module ?? [], type, name].flat().join('.'), mode: 'managed', type, name, values };
  });
  return JSON.stringify({ values: { root_module: { resources: list } } });
}

/** One resource of a plan, as `terraform show -json` has it. */
export function renderChange(address: string, actions: readonly string[], before = {}, after = before): string {
  const [type, name] = address.split('.');
  return JSON.stringify({ address, mode: 'managed', type, name, change: { actions, before, after } });
}
