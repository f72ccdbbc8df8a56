# The Node of a host, with its labels and taints.

# planned_marks NODE: its marks, in the form that kubectl takes.
planned_marks() {
  case " ${masters-} " in *" $* "*) printf '%s ' node-role.kubernetes.io/control-plane= ;; esac
  case $* in
    # @planned@
    *) ;;
  esac
}

# A kubelet registers again with the labels and taints of its join, which the program may no longer have.
read_join_marks() {
  join_marks=$(on "$1" << 'HOST'
{ grep -soE -e '--(node-labels|register-with-taints)=[^ "]*' /var/lib/kubelet/kubeadm-flags.env || true; } |
  cut -d = -f 2- | tr , '\n' | sed '/=/!s/:/=:/' | xargs
HOST
  )
}

# Sets missing to the marks that the node needs.
read_marks() {
  # @functions@
  all=$(kubectl get nodes --request-timeout=10s -o 'jsonpath=@marks@')
  marks=$(grep -F "marks $its_name|" <<< "$all" || true)
  IFS='|' read -r _ labels taints <<< "$marks"
  missing=$(mark_changes "$(planned_marks "$its_name")" "$labels" "$taints" "${join_marks-}" | xargs)
}

# The host is registered as a Node
is_register_node() {
  on serving << 'HOST'
found=$(kubectl get node "$its_name" --request-timeout=10s --ignore-not-found -o name)
if [ -n "$found" ]; then echo yes; else echo "no: there is no Node $its_name"; fi
HOST
}
do_register_node() {
  on "$1" << 'HOST'
# A kubelet registers only when it starts.
systemctl restart kubelet
HOST
}

# The Node has its labels and taints
is_mark_node() {
  # @read_join_marks@
  on serving << 'HOST'
# @read_marks@
if [ -z "$missing" ]; then echo yes; else echo "no: it needs $missing"; fi
HOST
}
do_mark_node() {
  on serving << 'HOST'
# @read_marks@
role='node-role.kubernetes.io/control-plane'
# A master that was registered again gets the taint if the others have it, unless its own marks decide that.
if [[ " $missing " = *" $role= "* && $all = *"$role=:NoSchedule"* && ! $(planned_marks "$its_name") =~ ${role}[^\ ]*:NoSchedule ]]; then
  missing="$role=:NoSchedule $missing"
fi
set_marks "$missing" "$its_name"
HOST
}

# Sets agents to the DaemonSet Pods of the node that write its CNI configuration, as NAMESPACE/NAME.
find_agents() {
  agents=$(kubectl get pods --all-namespaces --request-timeout=10s "--field-selector=spec.nodeName=$its_name" \
    -o 'jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.name} {.metadata.ownerReferences[0].kind} {.spec.volumes[*].hostPath.path}{"\n"}{end}' |
    awk '$2 == "DaemonSet" && / \/etc\/cni/ { print $1 }')
}
# Prints the subnet of the Node if flannel gives the Pods their addresses. Other Pod networks may not use it.
flannel_subnet() {
  first=$(printf '%s\n' /etc/cni/net.d/* | grep -E '\.(conf|conflist|json)$' | sed -n 1p || true)
  if grep -qsE '"type": *"flannel"' "$first"; then echo "$assigned"; fi
}
# A Node that was registered again may have another subnet than the bridge that flannel has used so far.
find_stale_bridge() {
  stale=''
  if [ -n "$subnet" ] && [ -e /sys/class/net/cni0 ] && [ -z "$(ip -o address show dev cni0 to "$subnet")" ]; then
    stale=$(ip -4 -o address show dev cni0 | awk '{ print $4 }')
  fi
}

# The bridge cni0 has no stale address
is_clean_bridge() {
  on "$1" << 'HOST'
# @flannel_subnet@
# @list_stale_addresses@
stale=$(if [ -n "$(assigned=yes flannel_subnet)" ]; then list_stale_addresses; fi)
if [ -z "$stale" ]; then echo yes; else echo "no: it has ${stale//$'\n'/ }"; fi
HOST
}
do_clean_bridge() {
  on "$1" << 'HOST'
# @list_stale_addresses@
for stale in $(list_stale_addresses); do ip address del "$stale" dev cni0 || true; done
# The kernel also removes the later addresses of the same subnet.
ip address replace "$(sed -n 's/^FLANNEL_SUBNET=//p' /run/flannel/subnet.env)" dev cni0
HOST
}

# Sets stranded to the node's Pods whose address is outside its subnet, as NAMESPACE/NAME. Only Pods with a controller count.
find_stranded() {
  stranded=''
  if [[ $subnet = *.* ]]; then
    stranded=$(kubectl get pods --all-namespaces --request-timeout=10s "--field-selector=spec.nodeName=$its_name,spec.hostNetwork=false,status.phase=Running" \
      -o 'jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.name} {.status.podIP} {.metadata.ownerReferences[0].kind}{"\n"}{end}' |
      awk -v subnet="${subnet%/*}" -v bits="${subnet#*/}" '
        function network_of(address, part) { split(address, part, "."); return int((((part[1] * 256 + part[2]) * 256 + part[3]) * 256 + part[4]) / 2 ^ (32 - bits)) }
        NF == 3 && network_of($2) != network_of(subnet) { print $1 }')
  fi
}

# The Pod network is set up on the host.
# While the subnet is pending, the check fails, which makes the step wait. After a `no`, the step would act without the subnet.
is_reset_network() {
  assigned=$(on serving << 'HOST'
cidr=$(kubectl get node "$its_name" --request-timeout=10s -o 'jsonpath={.spec.podCIDR}')
if grep -qs -e --allocate-node-cidrs=true /etc/kubernetes/manifests/kube-controller-manager.yaml; then echo "${cidr:-pending}"; else echo "$cidr"; fi
HOST
  )
  subnet=$(on "$1" << 'HOST'
# @flannel_subnet@
flannel_subnet
HOST
  )
  if [ "$subnet" = pending ]; then echo 'the controller manager has not given the Node a subnet yet' >&2 && exit 1; fi
  state=$(on "$1" << 'HOST'
# @find_stale_bridge@
find_stale_bridge
if [ -n "$stale" ]; then
  echo "no: the bridge cni0 has $stale, but the Node has the subnet $subnet"
elif [ -n "$subnet" ] && [ ! -s /run/flannel/subnet.env ]; then
  echo 'no: flannel has not written /run/flannel/subnet.env'
fi
HOST
  )
  if [ -n "$state" ]; then echo "$state" && return; fi
  on serving << 'HOST'
# @find_stranded@
find_stranded
if [ -n "$stranded" ]; then echo "no: these Pods have addresses of another subnet: ${stranded//$'\n'/ }" && return; fi
if [ -n "$subnet" ]; then
  # flannel annotates its Node only when it starts. If no Node has the annotation, flannel stores its data elsewhere.
  annotated=$(kubectl get nodes --request-timeout=10s -o 'jsonpath={.items[?(@.metadata.annotations.flannel\.alpha\.coreos\.com/backend-type)].metadata.name}')
  if [[ -n $annotated && " $annotated " != *" $its_name "* ]]; then echo 'no: flannel has not annotated the Node, so other nodes have no route to its Pods' && return; fi
fi
reason=$(kubectl get node "$its_name" --request-timeout=10s -o 'jsonpath={.status.conditions[?(@.type=="Ready")].message}')
if [[ $reason != *NetworkPluginNotReady* ]]; then echo yes && return; fi
# @find_agents@
find_agents
if [ -n "$agents" ]; then echo 'no: it has no valid CNI configuration'; else echo 'yes: no Pod network is installed'; fi
HOST
}
do_reset_network() {
  assigned=$(on serving << 'HOST'
kubectl get node "$its_name" --request-timeout=10s -o 'jsonpath={.spec.podCIDR}'
HOST
  )
  subnet=$(on "$1" << 'HOST'
# @flannel_subnet@
flannel_subnet
HOST
  )
  on "$1" << 'HOST'
# @find_stale_bridge@
find_stale_bridge
if journalctl --unit=kubelet --since=-1min --output=cat | grep 'CreatePodSandbox for pod failed' | grep -vE 'network (for|sandbox)' | tail -n 1 | grep . >&2; then
  echo 'the host cannot start Pods, so its network Pods would not come back. Fix the error above first' >&2 && exit 1
fi
# The next Pod creates the bridge again, so it must not find the old subnet.
if [ -n "$stale" ]; then rm -f /run/flannel/subnet.env && ip link delete cni0; fi
HOST
  on serving << 'HOST'
# @find_agents@
find_agents
# @find_stranded@
find_stranded
for pod in $agents $stranded; do kubectl delete pod --namespace "${pod%/*}" "${pod#*/}" --wait=false; done
HOST
}

# The Node is Ready
is_node_reports() {
  on serving << 'HOST'
state=$(kubectl get node "$its_name" --request-timeout=10s -o 'jsonpath={range .status.conditions[?(@.type=="Ready")]}{.status} {.message}{end}')
if [[ $state = True* ]]; then echo yes && return; fi
# @find_agents@
find_agents
if [[ $state = *NetworkPluginNotReady* && -z $agents ]]; then echo 'yes: except that the cluster has no Pod network'; else echo "no: ${state#* }"; fi
HOST
}
