# The audit policy prevents the API server from starting
is_policy_refused() {
  on "$1" << 'HOST'
if curl --silent --fail --insecure --max-time 5 --output /dev/null "https://$address:6443/readyz"; then echo yes && return; fi
# An interrupted run has already replaced the policy.
if [ -n "$(find /var/lib/kvorum -name 'refused-policy-*' -mmin -60 2> /dev/null)" ]; then echo yes && return; fi
# Read two logs, because the newest container may have just started.
logs=$(find /var/log/pods -path '*_kube-apiserver-*/kube-apiserver/*.log' -size +0 -printf '%T@ %p\n' 2> /dev/null | sort -rn | head -n 2 | cut -d ' ' -f 2-)
if [ -z "$logs" ]; then echo "no: it has no log in /var/log/pods, so the cause is unknown. Run repair-host to check its manifest" && return; fi
last=$(while read -r log; do tail -n 3 "$log"; done <<< "$logs")
# @shorten_errors@
if grep -q 'loading audit policy file' <<< "$last"; then echo yes; else echo "no: its log shows no audit policy error. Last line: $(tail -n 1 "$(head -n 1 <<< "$logs")" | cut -d ' ' -f 4- | shorten_errors)"; fi
HOST
}

# The API server on the master responds
is_replace_audit_policy() {
  on "$1" << 'HOST'
answer curl --silent --fail --insecure --max-time 5 --output /dev/null "https://$address:6443/readyz"
HOST
}
do_replace_audit_policy() {
  on "$1" << 'HOST'
# @restart_functions@
stop_for_restart kube-apiserver
policy=$(sed -n 's/^ *- --audit-policy-file=//p' /etc/kubernetes/stopped/kube-apiserver.yaml)
if [ -n "$policy" ]; then
  cp -a "$policy" "/var/lib/kvorum/refused-policy-$(date +%s).yaml"
  cat > "$policy" << END
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules: [{level: Metadata}]
END
fi
put_back_manifests kube-apiserver
# Restarting the kubelet resets the back-off of crashing Pods.
systemctl restart kubelet
HOST
}
