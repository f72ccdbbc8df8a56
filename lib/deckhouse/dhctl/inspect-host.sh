# print_facts USER: runs on a host, before anything is installed there. USER is the one that Deckhouse logs in as.
print_facts() {
  local path sudo=()
  echo "hostname $(uname -n)"
  if [ "$(id -u)" = 0 ]; then echo root; elif sudo -n true 2> /dev/null; then echo root && sudo=(sudo -n); fi
  for path in /var/lib/bashible /var/lib/etcd/member /etc/kubernetes/kubelet.conf; do
    if "${sudo[@]}" test -e "$path"; then echo "remains $path" && break; fi
  done
  if "${sudo[@]}" test -e /var/lib/kvorum/creating; then echo marked; fi
  path=$(command -v containerd)
  if [[ -n $path && $path != /opt/deckhouse/* ]]; then echo "containerd $path"; fi
  # A login that is limited to the cluster's network cannot be tried from outside.
  # shellcheck disable=SC2016 # this is for the inner shell
  if "${sudo[@]}" sh -c 'grep -qsE "^[^#]*from=" "$1/.ssh/authorized_keys" ||
    grep -qsiE "^\s*(Match.*(Address|Host)|AllowUsers.*@)" /etc/ssh/sshd_config /etc/ssh/sshd_config.d/*' - "$(getent passwd "$1" | cut -d : -f 6)"; then
    echo restricted
  fi
}
