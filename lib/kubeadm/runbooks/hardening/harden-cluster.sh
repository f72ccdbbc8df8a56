# The kubelet has a serving certificate from the CA of the cluster
is_kubelet_certificate() {
  on "$1" << 'HOST'
if curl --silent --cacert @pki@/ca.crt --max-time 5 --output /dev/null "https://$address:10250/healthz"; then
  answer grep -q '^serverTLSBootstrap: true' /var/lib/kubelet/config.yaml
elif grep -q '^serverTLSBootstrap: true' /var/lib/kubelet/config.yaml; then
  echo "no: $host has none yet. If this lasts, run on a master: journalctl -u kvorum-approve-kubelets"
else
  echo no
fi
HOST
}
do_kubelet_certificate() {
  on "$1" << 'HOST'
kubeadm upgrade node phase kubelet-config --patches @patches@
systemctl daemon-reload
systemctl restart kubelet
HOST
}

# The kubelets of all nodes can be verified
is_kubelets_verified() {
  on serving << 'HOST'
nodes=$(kubectl get nodes -o 'jsonpath={range .items[*]}{.metadata.name} {.status.addresses[?(@.type=="InternalIP")].address}{"\n"}{end}')
while read -r name place _; do
  if ! curl --silent --cacert @pki@/ca.crt --max-time 5 --output /dev/null "https://$place:10250/healthz"; then
    echo "no: the kubelet of $name at $place cannot be verified. Delete the node, or add it to the program before you turn on hardening" && return
  fi
done <<< "$nodes"
echo yes
HOST
}

# Pod Security is set to warn
is_warn_of_pods() {
  on "$1" << 'HOST'
case $(cat @path@ 2> /dev/null || true) in "$warning" | "$enforcing") echo yes ;; *) echo no ;; esac
HOST
}
do_warn_of_pods() {
  on "$1" << 'HOST'
# @write_warning@
HOST
}

# Pod Security is set to enforce baseline
is_enforce_baseline() {
  on "$1" << 'HOST'
if [ "$(cat @path@ 2> /dev/null || true)" = "$enforcing" ]; then echo yes && return; fi
# @list_rejected@
echo "no: baseline will be enforced in namespaces without a label of their own, except in @exempt@."
printf '%s\n' "$rejected" | sed 's/^/        /'
HOST
}
do_enforce_baseline() {
  on "$1" << 'HOST'
# @write_enforcing@
HOST
}

# The API server reads the file only when it starts.
write_pod_security() {
  mkdir -p @folder@
  echo @content@ > @path@.part
  chmod 644 @path@.part
  sync @path@.part
  mv @path@.part @path@
}

# A dry run of the label makes the API server check the running Pods of a namespace.
list_rejected() {
  label=pod-security.kubernetes.io/enforce
  output=$(kubectl label namespaces --selector='!'"$label,kubernetes.io/metadata.name notin (@exempt@)" "$label=baseline" --dry-run=server 2>&1) ||
    { echo "$output" >&2 && exit 1; }
  rejected=$(sed -n 's/^Warning: //p' <<< "$output")
  if [ -z "$rejected" ]; then
    rejected='No running Pod would be rejected. CronJobs and workloads without Pods were not checked.'
  else
    rejected+=$'\n'"These Pods keep running, but cannot be created again. To allow them: kubectl label namespace NAME $label=privileged"
  fi
}
# The API server does not check the Pods of a namespace that is still exempt.
list_nothing() {
  rejected='The Pods of namespaces that lose their exemption were not checked.'
}
