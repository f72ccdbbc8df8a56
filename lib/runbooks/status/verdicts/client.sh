# --- whether the cluster does what clients need

# has_failed KEY: whether a request from the host has failed. It sets `error`.
has_failed() {
  error=${answers[$host $1]-ok}
  error=${error%.}
  [ "$error" != ok ]
}
# The command that shows what is wrong with the host's load balancer. Deckhouse runs its own as a static Pod, on port 6445.
show_balancer() {
  case ${answers[$host endpoint]-} in
    */127.0.0.1:6445) echo 'tail -n 20 /var/log/containers/kubernetes-api-proxy-*' ;;
    *) echo 'systemctl status haproxy' ;;
  esac
}
check_clients() {
  local error program
  if [ "${state[$host]}" != reachable ] || [ "${answers[$host api]-}" != ready ] || [ -n "${answers[$host empty]-}" ]; then return; fi
  if [ -z "${answers[$host admin]-}" ]; then
    found client-requests-unchecked "$RANK_CLIENTS_UNCHECKED" unknown "$host" 'the requests of clients could not be tried there. They need curl 7.63 or newer. Check with %s' "$(at "$host" 'curl --version')"
    return
  elif has_failed admin; then
    case $error in
      *'certificate problem'* | *'subject name'*) found api-certificate-untrusted "$RANK_ADMIN_ACCESS" problem "$host" 'its API server cannot be verified with admin.conf: %s. Restore its certificates: %s' "$error" "$(restore_host)" ;;
      *imeout* | *deadline* | *'oo many requests'* | *'again later'*) report_request "$(tell 'the API server does not answer an administrator')" ;;
      *) found admin-access-failed "$RANK_ADMIN_ACCESS" problem "$host" 'administrator access with admin.conf fails: %s. Restore it: %s' "$error" "$(restore_admin)" ;;
    esac
    return
  fi
  if is_name_missing_behind through-endpoint || is_name_missing_behind through-public; then
    : # The master with that certificate has its own finding.
  elif has_failed through-endpoint && [ -z "${answers[$host stopped-haproxy]-}" ]; then
    found endpoint-failed "$RANK_NODE_PREREQUISITES" problem "$host" 'its API server works, but a request through the endpoint %s fails: %s. %s' "${answers[$host endpoint]-}" "$error" "$(unblock_or "$(repair "$(show_balancer)")" "$host")"
  elif has_failed through-public && ! has_problem_before "$RANK_NODE"; then
    found virtual-ip-failed "$RANK_NODE" problem "$host" 'a request through the virtual address fails: %s. %s' "$error" "$(restore_virtual_address)"
  fi
  if has_failed token || { ! has_failed through-endpoint && has_failed token-through-endpoint && ! is_name_missing_behind token-through-endpoint; }; then report_request "$(tell 'a service account cannot authenticate')"; fi
  if has_failed discovery; then report_discovery; fi
  if has_failed pod; then report_write "$(tell 'Pods cannot be created')" "${answers[$admin_master copy]-ok}"; fi
  if has_failed logs && grep -q "^node $host|True|" "$work/$host" && grep -q "^connects $(address_of "$host") 10250 ok" "$work/$host"; then
    report_kubelet_request "$host"
  fi
  if has_failed blocked-write && is_still_blocking; then report_write "$(tell 'writes fail')" failed; fi
  if has_failed unreadable && [ -z "$slowest" ] && ! is_young kube-apiserver && ! is_refused_by_etcd; then report_unreadable; fi
  if has_failed secret; then
    if [[ $error = */registry/* ]]; then
      report_unreadable
    elif [ -z "${answers[$host unreadable]-}" ] || ! has_problem_before "$RANK_PERMISSIONS"; then
      report_request "$(tell 'Secrets cannot be read')"
    fi
  fi
  for program in kube-controller-manager kube-scheduler; do
    # An API server that has just started rejects requests until it has read the roles.
    if ! has_failed "rejected-$program" || [ "${answers[$host age-kube-apiserver]:-60}" -lt 60 ]; then continue; fi
    case $error in
      *forbidden*) found component-forbidden "$RANK_PERMISSIONS" problem "$host" 'the API rejects requests of %s: %s. %s' "$program" "$error" "$(restore_default_roles)" ;;
      *Unauthorized*) found component-rejected "$RANK_PERMISSIONS" problem "$host" 'the API rejects the certificate of %s, so %s. After a renewal, it uses the old one until it is restarted: %s' "$program" "$(lost_work "$program")" "$(restore_host)" ;;
      *) found component-rejected "$RANK_PERMISSIONS" problem "$host" 'the API rejects requests of %s: %s. %s' "$program" "$error" "$(restore_host)" ;;
    esac
  done
}
# lost_work PROGRAM
lost_work() {
  if [ "$1" = kube-scheduler ]; then tell 'it schedules no Pod'; else tell 'it creates and replaces no Pod'; fi
}
# is_name_missing_behind KEY: whether a load balancer has sent the request to a master whose certificate is known to be wrong.
is_name_missing_behind() {
  has_failed "$1" && [[ $error = *'subject name'* ]] && grep -qs '^differs .*/apiserver.crt$' "$work"/*
}
# If a host has the virtual IP, the problem is on that host.
restore_virtual_address() {
  local one holders=()
  for one in $masters $workers; do
    if [ -n "${answers[$one virtual-ip]-}" ]; then holders+=("$one"); fi
  done
  holders+=("$host")
  local host=${holders[0]}
  unblock_or "$(tell 'Restart keepalived on %s, so that another master takes the address: %s. If that does not help: %s' "$host" \
    "$(at "$host" 'systemctl restart keepalived')" "$(repair 'systemctl status keepalived')")" "${holders[@]}"
}
# A log still names a webhook for a while after it was deleted.
is_still_blocking() {
  [[ ! $error =~ webhook\ \"([a-z0-9.-]+)\" ]] || grep -q "^webhook [^ ]* [^ ]* ${BASH_REMATCH[1]} " "$work/${admin_master:-$host}"
}
# A list also fails while its etcd member is a learner, or has no leader. The objects are intact then.
is_refused_by_etcd() {
  [[ $error =~ failed\ to\ list\ [^:]+:\ (etcdserver:|context\ (deadline|canceled)|rpc\ error:\ code\ =\ (Unavailable|DeadlineExceeded|Canceled)) ]]
}
# One object that the API server cannot read makes every list of its kind fail.
report_unreadable() {
  if [[ $error =~ cacher\ \(([a-z0-9.-]+)\).*conversion\ webhook ]]; then
    found conversion-webhook-failed "$RANK_CONTROLLERS" problem '' 'the API cannot list %s, which stops namespace deletion and garbage collection: %s. Repair the conversion webhook, and do not delete the CRD. If all versions have the same schema, it can do without: %s' \
      "${BASH_REMATCH[1]}" "$error" "$(kubectl_command "patch crd ${BASH_REMATCH[1]} --type=merge -p '{\"spec\":{\"conversion\":{\"strategy\":\"None\",\"webhook\":null}}}'")"
  elif has_problem_before "$RANK_API_REQUESTS"; then
    # With a wrong encryption key, the objects are intact.
    found stored-objects-unreadable "$RANK_API_REQUESTS" problem "$host" 'its API server cannot read stored objects: %s. Fix the other problems first, then check again: %s' "$error" "$status_command"
  elif [ "${#in_quorum[@]}" = 0 ] || ! report_stored_object; then
    found stored-objects-unreadable "$RANK_API_REQUESTS" problem "$host" 'its API server cannot read stored objects: %s. If an encryption key was removed, put it back. Otherwise save the object from etcd and delete it there, then %s' "$error" "$status_command"
  fi
}
# report_request WHAT: a request that depends only on the API server, its files and its default roles has failed with `error`.
report_request() {
  if [ -n "$slowest" ] || is_young kube-apiserver; then
    found request-timed-out "$RANK_SYMPTOM" problem "$host" '%s: %s. etcd is slow, or the API server has just started. Check again in two minutes: %s' "$1" "$error" "$status_command"
  elif [[ $error = *imeout* || $error = *deadline* || $error = *'oo many requests'* || $error = *'again later'* ]]; then
    found request-throttled "$RANK_API_REQUESTS" problem "$host" '%s: %s. Is a client flooding the API, or does a FlowSchema send requests to a priority level without capacity? Check with %s' "$1" "$error" \
      "$(kubectl_command "get flowschemas && $own_kubectl get --raw /debug/api_priority_and_fairness/dump_priority_levels")"
  elif [[ $error = *orbidden* ]]; then
    found request-forbidden "$RANK_API_REQUESTS" problem "$host" '%s: %s. %s' "$1" "$error" "$(restore_default_roles)"
  elif [[ $error = *'"default" not found'* ]]; then
    found service-account-missing "$RANK_SCHEDULING" problem '' '%s: %s. The controller manager creates it within a minute, if it works. Then check again: %s' "$1" "$error" "$status_command"
  else
    found request-failed "$RANK_API_REQUESTS" problem "$host" '%s: %s. Restore the files of its API server: %s' "$1" "$error" "$(restore_host)"
  fi
}
restore_default_roles() {
  tell 'Was a built-in role or binding changed? An API server restores them when it starts, except those with the annotation autoupdate=false: %s' \
    "$(kubectl_command "annotate clusterrole,clusterrolebinding -l kubernetes.io/bootstrapping=rbac-defaults --overwrite rbac.authorization.kubernetes.io/autoupdate=true > /dev/null && $(at "$admin_master" 'pkill -x kube-apiserver')")"
}
# report_kubelet_request NODE: kubectl logs and exec need this request.
report_kubelet_request() {
  if [[ $error = *'dial tcp'* || $error = *imeout* || $error = *deadline* ]]; then
    found kubelet-unreachable "$RANK_KUBELET_API" problem "$1" 'the API server on %s cannot connect to its kubelet, so kubectl logs and exec fail: %s. %s' "$host" "$error" "$(unblock_or_inspect "$host" "$1")"
  elif [[ $error = *orbidden* ]]; then
    found kubelet-access-forbidden "$RANK_KUBELET_API" problem '' 'kubelets do not authorize the API server, so kubectl logs and exec fail: %s. Give its client certificate the role: %s' "$error" \
      "$(kubectl_command "create clusterrolebinding kube-apiserver-kubelet-client --clusterrole=system:kubelet-api-admin --user=kube-apiserver-kubelet-client")"
  elif [[ $error = *'tls: internal error'* ]]; then
    found kubelet-serving-certificate-missing "$RANK_KUBELET_API" problem "$1" 'its kubelet has no serving certificate, so kubectl logs and exec fail. %s' "$(issue_serving_certificate)"
  else
    found kubelet-untrusted "$RANK_KUBELET_API" problem "$1" 'the API server on %s and its kubelet do not accept each other, so kubectl logs and exec fail: %s. Restore its files: %s' "$host" "$error" "$(for_host "$1" restore_host)"
  fi
}
# saved_path NAME: where the operator saves an object. In the project, the file would count as a source of the program, and git would pick it up.
saved_path() {
  local name=$local_name-$1 number=1
  while [ -e "$HOME/.kvorum/$name" ]; do name=$local_name-${1%.*}-$((++number)).${1##*.}; done
  printf '%s/.kvorum/%s' '~' "$name"
}
# save COMMAND NAME: a command that writes the output to a private file, and never overwrites an earlier copy.
save() { echo "(umask 077; set -C; mkdir -p ~/.kvorum; $1 > $(saved_path "$2"))"; }
# advise_deletion KIND NAME [NAMESPACE]
advise_deletion() {
  local object="${3:+-n $3 }$1 $2" file=$1-${3:+$3-}$2.yaml
  tell 'If you save and delete it, %s puts it back. To go on without it: %s' "$(as_command "kubectl create -f $(saved_path "$file")")" \
    "$(as_command "$(save "$own_kubectl get $object -o yaml" "$file") && $own_kubectl delete $object")"
}
report_discovery() {
  if [[ $error =~ APIs:\ ([a-z0-9.-]+)/([a-z0-9]+): ]]; then
    found api-service-unavailable "$RANK_CONTROLLERS" problem '' 'the API %s is unavailable, which stops namespace deletion and garbage collection. Repair the Service that %s shows. %s' \
      "${BASH_REMATCH[1]}/${BASH_REMATCH[2]}" "$(kubectl_command "get apiservice ${BASH_REMATCH[2]}.${BASH_REMATCH[1]}")" "$(advise_deletion apiservice "${BASH_REMATCH[2]}.${BASH_REMATCH[1]}")"
  else
    report_request "$(tell 'API discovery fails')"
  fi
}
# report_write WHAT COPY [NAMESPACE]: a dry run has failed with `error`. If the same write of a running Pod's copy is `ok`, a rejection may be intended.
declare -A reported=()
report_write() {
  local kind='' name='' namespace='' severity=problem rank=$RANK_ADMISSION
  if [[ $error =~ webhook\ \"([a-z0-9.-]+)\" ]]; then
    read -r kind name _ <<< "$(lines_of "$admin_master" webhook | awk -v name="${BASH_REMATCH[1]}" '$3 == name')"
  elif [[ $error =~ ValidatingAdmissionPolicy\ .*\ with\ binding\ \'([a-z0-9.-]+)\' ]]; then
    kind=ValidatingAdmissionPolicyBinding name=${BASH_REMATCH[1]}
  elif [[ $error =~ (exceeded|failed|for)\ quota:\ ([a-z0-9.-]+) ]]; then
    kind=ResourceQuota name=${BASH_REMATCH[2]} namespace=${3:-default}
  elif [[ $error = *imeout* || $error = *deadline* ]] && [ -z "$slowest" ] && grep -q '^webhook ' "$work/$admin_master"; then
    found webhook-hung "$RANK_ADMISSION" problem '' '%s: %s. A webhook may hang. Find it in the log of the API server, then save and delete its configuration: %s' "$1" "$error" \
      "$(kubectl_command "-n kube-system logs kube-apiserver-$host | grep -i 'calling webhook' | tail")"
    return
  elif [[ $error != *'is forbidden'* || $error = *'"default" not found'* ]]; then
    report_request "$1"
    return
  fi
  if [[ $2 = ok && $error != *'failed calling webhook'* ]]; then severity=note rank=$RANK_OBSERVATION; fi
  if [ -n "${reported[$kind ${name:-${3-}}]-}" ]; then return; fi
  reported[$kind ${name:-${3-}}]=yes
  if [ "$severity" = note ]; then
    found writes-unchecked "$rank" note '' 'a policy rejects the test object of this script, so writing it was not checked: %s. If that is not intended, see %s' "$error" \
      "$(kubectl_command "get ${namespace:+-n $namespace }${kind:-limitranges} ${name:+$name }-o yaml")"
  elif [ -n "$name" ]; then
    found admission-rejected "$rank" problem '' '%s, because of the %s %s: %s. %s' "$1" "$kind" "$name" "$error" "$(advise_deletion "${kind,,}" "$name" "$namespace")"
  elif [[ -n ${3-} && $error = *'violates PodSecurity'* ]]; then
    found pod-security-rejected "$rank" problem '' '%s: %s. They need privileges: %s' "$1" "$error" "$(kubectl_command "label namespace $3 --overwrite pod-security.kubernetes.io/enforce=privileged")"
  else
    found namespace-rejected "$rank" problem '' '%s: %s. Check the limits and labels of the namespace: %s' "$1" "$error" "$(kubectl_command "describe namespace ${3:-default}")"
  fi
}
