# shellcheck shell=sh disable=SC2154 # the caller sets address

# write_metrics_patches FOLDER: the kubeadm patches with which the components serve their metrics on this master's address. Of two
# equal flags, the later one counts. etcd stays on the loopback address too, where its probes are.
write_metrics_patches() {
  add_flag='"op": "add", "path": "/spec/containers/0/command/-", "value"'
  probes=''
  for probe in liveness startup; do
    probes="$probes, {\"op\": \"add\", \"path\": \"/spec/containers/0/${probe}Probe/httpGet/host\", \"value\": \"$address\"}"
  done
  # kubeadm 1.31 writes no readiness probe for the scheduler, and the patch must also fit the next version.
  readiness="{\"op\": \"add\", \"path\": \"/spec/containers/0/readinessProbe\", \"value\": {\"periodSeconds\": 1, \"timeoutSeconds\": 15,
    \"httpGet\": {\"scheme\": \"HTTPS\", \"host\": \"$address\", \"port\": @scheduler_port@, \"path\": \"/readyz\"}}}"
  echo "[{$add_flag: \"--listen-metrics-urls=http://127.0.0.1:@etcd_port@,http://$address:@etcd_port@\"}]" > "$1/etcd-metrics+json.json"
  echo "[{$add_flag: \"--bind-address=$address\"}$probes]" > "$1/kube-controller-manager-metrics+json.json"
  echo "[{$add_flag: \"--bind-address=$address\"}$probes, $readiness]" > "$1/kube-scheduler-metrics+json.json"
}

# plan_patches SETTINGS FOLDER: fills the folder with the patches that this master has once it runs with that ClusterConfiguration.
plan_patches() {
  rm -rf "$2"
  mkdir -p "$2"
  if [ -d @patches@ ]; then cp -R @patches@/. "$2"; fi
  rm -f "$2"/*-metrics+json.json
  case $1 in *'name: @mark@'*) write_metrics_patches "$2" ;; esac
}

# Lines for a master that print the last field of an InitConfiguration.
with_planned_patches() {
    plan_patches "$settings" "@folder@.patches"
    echo "patches: {directory: @folder@.patches}"
}

# Lines for a master. Upgrades and repairs let kubeadm read the patches in their usual folder.
unless_patches_stored() {
  if [ "$(cat "$new".patches/*-metrics+json.json 2> /dev/null)" != "$(cat @patches@/*-metrics+json.json 2> /dev/null)" ]; then
    echo 'no: the host has other patches for metrics' && return
  fi
}
store_patches() {
  rm -f @patches@/*-metrics+json.json
  find "$new.patches" -name '*-metrics+json.json' -exec cp {} @patches@ ';'
}
