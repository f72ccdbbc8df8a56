# Lines for a master: replaces $settings with the program's. They keep their version and registry, which only an upgrade changes.
use_accepted() {
  if [ -n "$settings" ]; then
    settings=$(grep -vE '^(kubernetesVersion|imageRepository):' <<< "$configuration" && grep -E '^(kubernetesVersion|imageRepository):' <<< "$settings")
  else
    settings=$configuration
  fi
  # @drop_unused@
}

# The lock does not prove that a running cluster has the flags for these files, and only a planned change may add them.
drop_unused() {
  optional_files=(@paths@)
  for optional in "${optional_files[@]}"; do
    if grep -qsF "$optional" {,/var/lib/kvorum/delivered/copies}/etc/kubernetes/manifests/kube-{apiserver,scheduler}.yaml; then continue; fi
    in_cluster=''
    for one in $addresses; do
      if [ ! -e "$optional" ] || [ -n "$in_cluster" ]; then break; fi
      in_cluster=$(kubectl --server="https://$one:6443" --request-timeout=5s -n kube-system get configmap kubeadm-config -o 'jsonpath={.data}' 2> /dev/null &&
        kubectl --server="https://$one:6443" --request-timeout=5s -n kube-system get pods -l tier=control-plane -o 'jsonpath={..command}' 2> /dev/null) || true
    done
    if [[ $in_cluster = *"$optional"* ]]; then continue; fi
    # The cluster has never used this file: leave out its flag and its volume.
    settings=$(awk -v path="$optional" '
      function flush() { if (!index(item, ": " path "\n")) printf "%s", item; item = "" }
      !/^      / { flush() }
      { item = item $0 "\n" }
      END { flush() }' <<< "$settings")
  done
}

# Lines for a master: sets settings to the version and the registry of its API server. An interrupted step may have moved the manifest.
find_images() {
  for file in {/etc/kubernetes/{manifests,stopped},/var/lib/kvorum/manifests-before}/kube-apiserver.yaml; do
    if [ -e "$file" ]; then break; fi
  done
  settings=$(sed -nE 's|^ *image: (.+)/kube-apiserver:(v[0-9.]+).*|imageRepository: \1\nkubernetesVersion: \2|p' "$file")
}
