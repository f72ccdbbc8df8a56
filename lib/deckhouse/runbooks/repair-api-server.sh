# The API server rejects one of its flags
is_flag_refused() {
  on "$1" << 'HOST'
readyz=$(kubectl --server="https://$address:6443" --request-timeout=5s get --raw /readyz 2>&1 || true)
if [ "$readyz" = ok ]; then echo yes && return; fi
# A recent copy of the manifest means that an interrupted run has already removed the flag.
if [ -n "$(find /var/lib/kvorum/before-repair -name 'kube-apiserver.yaml-*' -mmin -60 2> /dev/null)" ]; then echo yes && return; fi
# @refused@
# @shorten_errors@
if [ -n "$flag" ]; then echo yes; else echo "no: its log shows no flag error. Last line: $(shorten_errors <<< "$last")"; fi
HOST
}

# Sets `flag` to the flag that the API server rejects, and `last` to its last log line. Two logs are read, because the newest may have no error yet.
refused() {
  logs=$(find /var/log/pods -path '*_kube-apiserver-*/kube-apiserver/*.log' -size +0 -printf '%T@ %p\n' 2> /dev/null | sort -rn | head -n 2 | cut -d ' ' -f 2-)
  last=$(while read -r log; do tail -n 3 "$log"; done <<< "$logs" 2> /dev/null | cut -d ' ' -f 4-)
  case $last in
    *'audit policy'*) flag='audit-[a-z-]*' ;;
    *) flag=$(sed -n -e 's/.*unknown flag: --\([a-z0-9-]*\).*/\1/p' -e 's/.*for "--\([a-z0-9-]*\)" flag.*/\1/p' <<< "$last" | tail -n 1) ;;
  esac
  last=${last##*$'\n'}
}

# The API server on the master responds
is_take_out_flag() {
  on "$1" << 'HOST'
readyz=$(kubectl --server="https://$address:6443" --request-timeout=5s get --raw /readyz 2>&1 || true)
answer test "$readyz" = ok
HOST
}
do_take_out_flag() {
  on "$1" << 'HOST'
for server in $addresses; do
  readyz=$(kubectl --server="https://$server:6443" --request-timeout=5s get --raw /readyz 2>&1 || true)
  if [ "$readyz" = ok ]; then
    echo "another API server answers, so fix the cause with kubectl: the Secret kube-system/audit-policy, or the ModuleConfig control-plane-manager. Was the manifest changed by hand? @restore_manifest@" >&2
    exit 1
  fi
done
# @refused@
if [ -z "$flag" ]; then exit 0; fi
manifest=/etc/kubernetes/manifests/kube-apiserver.yaml
mkdir -p /var/lib/kvorum/before-repair
cp -p "$manifest" "/var/lib/kvorum/before-repair/kube-apiserver.yaml-$(date +%s)"
grep -v -E "^ *- --$flag(=|\$)" "$manifest" > /etc/kubernetes/kube-apiserver.new
chmod 600 /etc/kubernetes/kube-apiserver.new
mv /etc/kubernetes/kube-apiserver.new "$manifest"
# Restarting the kubelet resets the back-off of crashing Pods.
systemctl restart kubelet
HOST
}
