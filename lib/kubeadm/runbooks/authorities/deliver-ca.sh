opening() {
  ca_certificates=$(< "$certificates_file")
  if grep -qvE '^[a-z/.-]+ [A-Za-z0-9+/=]+$' <<< "$ca_certificates"; then refuse "--certificates: $certificates_file is not from a real synth"; fi
}

# The CAs of the program are those of the cluster
is_same_cas() {
  on "$1" << 'HOST'
# @compare_cas@
# @reject_others@
echo yes
HOST
}

# Lines for a host that end a check with the reason why it must not get the certificates.
reject_others() {
  while read -r state name file; do
    case $state in
      other) echo "no: $file on $host has another key, subject or key identifier than $name of the program, or openssl is missing there. Only a renewal can be delivered" && return ;;
      older) echo "no: $file on $host is newer than $name of the program. Get the current secrets" && return ;;
    esac
    if ! certificate_of "$name" | openssl verify -partial_chain -CAfile <(certificate_of "$name") > /dev/null 2>&1; then
      echo "no: $name of the program is not valid at the time of $host, $(date -u '+%F %T UTC')" && return
    fi
  done < <(compare_cas | sort -u -k 1,2)
}

# The masters have the renewed certificates, also in their kubeconfigs
is_write_cas() {
  on "$1" << 'HOST'
# @compare_cas@
if [ -n "$(compare_cas)" ]; then echo no; else echo 'yes: skipped: it has the certificates of the program'; fi
HOST
}
do_write_cas() {
  on "$1" << 'HOST'
# @compare_cas@
# @write_certificates@
HOST
}

# Lines for a host. Its own files change last, so that an interrupted run still finds a difference.
write_certificates() {
  # replace FILE: with standard input. A reader never sees half of it.
  replace() {
    cp -p "$1" "$1.new" && cat > "$1.new" && sync "$1.new" && mv "$1.new" "$1"
  }
  renewed=$(compare_cas | sed -n 's/^renewed //p')
  if [ -n "$renewed" ]; then
    grep -qsx -e expired -e written @mark@ || echo written > @mark@
    for file in @pki@/ca.crt @pki@/etcd/ca.crt; do
      if [[ $renewed != *" $file"* ]]; then continue; fi
      echo "until $(openssl x509 -noout -enddate -in "$file" | cut -d = -f 2 | date -f - +%s)" >> @mark@
    done
    sync @mark@
    for file in /etc/kubernetes/{admin,super-admin,controller-manager,scheduler,kubelet,bootstrap-kubelet}.conf; do
      if [[ ! -f $file || $renewed != *' @pki@/ca.crt'* ]]; then continue; fi
      sed "s#certificate-authority-data: .*#certificate-authority-data: $(certificate_of ca.crt | base64 -w 0)#" "$file" | replace "$file"
    done
    while read -r name file; do certificate_of "$name" | replace "$file"; done <<< "$renewed"
  fi
}

# Lines for a host: the services that have read the old certificate. The kubelet must work before it can restart a static Pod.
restart_services() {
  if grep -qsF @pki@/ca.crt /etc/haproxy/haproxy.cfg; then systemctl try-reload-or-restart haproxy; fi
  systemctl restart kubelet
}

# Lines for a master.
restart_control_plane() {
  # @restart_functions@
  # @move_copies@
  # kube-vip reads admin.conf.
  others=()
  if compgen -G '/etc/kubernetes/*/kube-vip.yaml' > /dev/null; then others=(kube-vip); fi
  stop_for_restart kube-apiserver kube-controller-manager kube-scheduler "${others[@]}"
  # @stop_etcd@
  # @restart_services@
  start_static_pods @pods@ "${others[@]}"
  echo restarted > @mark@
}

# No master runs with an expired CA
is_replace_expired() {
  on "$1" << 'HOST'
[ -e @mark@ ] || { echo yes && return; }
awk -v now="$(date +%s)" '$1 == "expired" || ($1 == "until" && $2 <= now) { ended = 1 } END { print ended ? "no" : "yes" }' @mark@
HOST
}
do_replace_expired() {
  on "$1" << 'HOST'
# @restart_control_plane@
HOST
}

# Your kubeconfig has the renewed certificate
is_update_own_kubeconfig() {
  # @read_own@
  if [ "$embedded" != "$wanted" ] && is_same_ca "$(base64 -d <<< "$embedded")" "$(base64 -d <<< "$wanted")"; then echo no; else echo yes; fi
}
do_update_own_kubeconfig() {
  # @read_own@
  (umask 077 && sed "s#$embedded#$wanted#" "$own" > "$own.new")
  mv "$own.new" "$own"
}
read_own() {
  # @is_same_ca@
  own=$HOME/.kvorum/${local_name:-$cluster}.conf
  embedded=$(sed -n 's/^ *certificate-authority-data: //p' "$own" 2> /dev/null | head -n 1 || true)
  wanted=$(sed -n 's/^ca\.crt //p' <<< "$ca_certificates")
}

# The master has restarted with the renewed certificates
is_restart_master() {
  on "$1" << 'HOST'
if grep -qsx written @mark@; then echo no; else echo 'yes: skipped: it does not run with an old certificate'; fi
HOST
}
do_restart_master() {
  on "$1" << 'HOST'
# @hand_over@
# @restart_control_plane@
HOST
}

# The workers run with the renewed certificate
is_update_worker() {
  # `kvorum status` finds a worker that comes back with the old certificate.
  if ! log_in "$1"; then echo 'yes: skipped: it does not answer. Run this again when it is back' && return; fi
  on "$1" << 'HOST'
# @compare_cas@
# @reject_others@
if [[ -n $(compare_cas) || -e @mark@ ]]; then echo no; else echo 'yes: skipped: it has the certificates of the program'; fi
HOST
}
do_update_worker() {
  on "$1" << 'HOST'
# @compare_cas@
# @write_certificates@
if [ -e @mark@ ]; then
  # @restart_services@
  rm @mark@
fi
HOST
}

# New nodes get the renewed certificate
is_update_cluster_info() {
  on "$1" << 'HOST'
# @compare_cluster_info@
config=$(read_cluster_info)
if has_old_ca <<< "$config"; then echo no; else echo yes; fi
HOST
}
do_update_cluster_info() {
  on "$1" << 'HOST'
# @compare_cluster_info@
config=$(read_cluster_info | sed "s#certificate-authority-data: .*#certificate-authority-data: $(base64 -w 0 @pki@/ca.crt)#")
config=${config//\"/\\\"}
kubectl --namespace kube-public patch configmap cluster-info --patch "{\"data\": {\"kubeconfig\": \"${config//$'\n'/\\n}\\n\"}}"
HOST
}

# kube-proxy, CoreDNS and flannel get new Pods
is_restart_addons() {
  marks=''
  for one in $masters; do marks+=$(on "$one" <<< 'cat @mark@ 2> /dev/null || true'); done
  if [ -n "$marks" ]; then echo no; else echo yes; fi
}
do_restart_addons() {
  on "$1" << 'HOST'
addons=$(kubectl get daemonsets,deployments --all-namespaces --selector 'k8s-app in (kube-proxy, kube-dns, flannel)' \
  --output 'jsonpath={range .items[*]}{.metadata.namespace} {.kind}/{.metadata.name}{"\n"}{end}')
while read -r namespace addon; do
  if [ -z "$addon" ]; then continue; fi
  published=$(kubectl --namespace "$namespace" get configmap kube-root-ca.crt --output 'jsonpath={.data.ca\.crt}')
  if [ "$published" != "$(< @pki@/ca.crt)" ]; then echo "the controller manager has not published the CA in $namespace yet" >&2 && exit 1; fi
  kubectl --namespace "$namespace" rollout restart "$addon"
  # A node that is down keeps its DaemonSets from finishing.
  kubectl --namespace "$namespace" rollout status "$addon" --timeout=2m || true
done <<< "$addons"
HOST
  for one in $masters; do on "$one" <<< 'rm -f @mark@'; done
}
