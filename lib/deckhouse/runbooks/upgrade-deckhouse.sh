# Without a channel Deckhouse never looks for releases. An operator may still create one by hand, as in an air-gapped cluster.
require_channel() {
  if channel=$(kube get moduleconfig deckhouse --ignore-not-found -o 'jsonpath={.spec.settings.releaseChannel}') && [ -z "$channel" ]; then
    if ! grep -q '/v@release@\.' <<< "$(kube get deckhousereleases -o name 2> /dev/null || true)"; then
      refuse "$(tell 'the cluster has no release channel, so it never gets Deckhouse %s. Revert release in the program, add %s to its Deckhouse settings, and apply. Then raise release again' \
        '@release@' "deckhouse: { releaseChannel: 'Stable' }")"
    fi
  fi
}

# Every node has Kubernetes {oldest} or later
is_known_kubernetes() {
  versions=$(kube get nodes -o 'jsonpath={range .items[*]}{.status.nodeInfo.kubeletVersion}{"\n"}{end}')
  if [ -z "$versions" ]; then return 1; fi
  old=$(awk -F . '$2 < @oldest@' <<< "$versions")
  if [ -z "$old" ]; then echo yes; else echo "no: a node has the old version ${old%%$'\n'*}"; fi
}

# Deckhouse {release} is installed
is_approve_release() {
  rows=$(kube get deckhousereleases -o 'jsonpath={range .items[*]}{.metadata.name} {.status.phase} {.status.message}{"\n"}{end}')
  rows=$(grep '^v@release@\.' <<< "$rows" || true)
  if grep -q "^[^ ]* Deployed" <<< "$rows"; then echo yes && return; fi
  if [ -z "$rows" ]; then echo 'no: the release channel does not have @release@ yet' && return; fi
  row=$(tail -n 1 <<< "$rows")
  echo "no: $row"
}
do_approve_release() {
  rows=$(kube get deckhousereleases -o 'jsonpath={range .items[*]}{.metadata.name} {.status.phase} {.status.message}{"\n"}{end}')
  rows=$(grep '^v@release@\.' <<< "$rows" || true)
  name=$(awk '$2 == "Pending" { name = $1 } END { print name }' <<< "$rows")
  if [ -z "$name" ]; then echo 'the release channel does not have @release@ yet' && return 1; fi
  # In some patch releases of 1.67 and 1.68, only Deckhouse's service account may change the object.
  kube patch deckhouserelease "$name" --type=merge --patch='{"approved": true}' ||
    kube patch deckhouserelease "$name" --type=merge --patch='{"approved": true}' \
      --as=system:serviceaccount:d8-system:deckhouse --as-group=system:masters
}
