# A clone has the CronJobs and the identity of its original, so it would add to that cluster's off-cluster copies, and prune them.

# suspend_copies: suspends the CronJobs that write off-cluster copies, ends their runs, and prints NAMESPACE/NAME of each.
suspend_copies() {
  local selector=--selector=app.kubernetes.io/name=etcd-backup pod=.spec.jobTemplate.spec.template.spec found namespace name containers
  found=$(kubectl get cronjobs --all-namespaces "$selector" \
    -o "jsonpath={range .items[*]}{.metadata.namespace} {.metadata.name} {$pod.initContainers[*].name} {$pod.containers[*].name}{\"\\n\"}{end}") || return
  while read -r namespace name containers; do
    if [[ $containers != *copy-off-cluster* ]]; then continue; fi
    kubectl --namespace="$namespace" patch cronjob "$name" --type=merge --patch='{"spec":{"suspend":true}}' >&2 || return
    kubectl --namespace="$namespace" delete jobs,pods "$selector" --wait=false >&2 || return
    echo "$namespace/$name"
  done <<< "$found"
}

# If the snapshot is from other machines, its off-cluster backups will be suspended once the API is up
is_watch_clone() {
  on "$1" << 'HOST'
if [ ! -e "$restored/clone" ]; then echo yes; else answer systemctl is-active --quiet kvorum-suspend-copies; fi
HOST
}
do_watch_clone() {
  on "$1" << 'HOST'
# @suspend_copies@
{
  declare -p PATH KUBECONFIG
  declare -f kubectl || true
  declare -f suspend_copies
  echo 'until suspend_copies; do sleep 1; done'
} > "$restored/suspend-copies.sh"
systemd-run --quiet --collect --unit=kvorum-suspend-copies --remain-after-exit bash "$restored/suspend-copies.sh"
HOST
}

# If the snapshot is from other machines, its off-cluster backups are suspended
is_suspend_clone() {
  on "$1" << 'HOST'
answer test ! -e "$restored/clone"
HOST
}
do_suspend_clone() {
  suspended=$(on "$1" << 'HOST'
# @suspend_copies@
suspend_copies
systemctl stop kvorum-suspend-copies >&2 || true
rm -f "$restored/suspend-copies.sh" "$restored/clone"
HOST
  )
  for one in $suspended; do
    tell 'Warning: the backup %s is suspended, because the snapshot comes from other machines. If that cluster is gone, resume it: %s' "$one" \
      "kubectl -n ${one%/*} patch cronjob ${one#*/} -p '{\"spec\":{\"suspend\":false}}'" >> "$work/at-the-end"
  done
}
