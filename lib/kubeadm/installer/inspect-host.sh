# inspect_host ADDRESS SYSTEM PORT...: runs on a host as root, and changes nothing. It prints the host's `time` and `state`, and a
# line for each `problem` and `warning`. The state is one of:
#   member    it has joined this cluster
#   joining   an earlier run has begun to join it
#   empty     it has nothing of a cluster
#   foreign   it has the remains of another cluster
inspect_host() {
  local address=$1 system=$2 found port
  export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C
  # sshd answers before cloud-init has finished. Exit code 2 means that it has finished with warnings.
  if command -v cloud-init > /dev/null && [ ! -e /var/lib/kvorum/member ]; then
    timeout 300 cloud-init status --wait > /dev/null 2>&1 || [ $? = 2 ] || echo 'warning cloud-init has not finished without errors'
  fi
  echo "time $(date +%s)"

  if [ -e /var/lib/kvorum/member ] || compgen -G '/var/lib/kvorum/begun-*' > /dev/null; then
    echo "ca $(tr -d '[:space:]' < /etc/kvorum/pki/ca.crt | sha256sum | cut -d ' ' -f 1)"
    if [ -e /var/lib/kvorum/member ]; then echo 'state member'; else echo 'state joining'; fi
    return
  fi
  found=$(find /var/lib/etcd/member /etc/kubernetes/kubelet.conf /etc/kubernetes/manifests/*.yaml -maxdepth 0 2> /dev/null || true)
  if [ -n "$found" ]; then
    echo 'state foreign'
    echo "problem it has the remains of a cluster: ${found//$'\n'/, }. If nothing needs them, run \`kubeadm reset\` there"
  else
    echo 'state empty'
  fi

  # shellcheck disable=SC1091 # the file is on the host
  found=$(. /etc/os-release && echo "$ID ${VERSION_ID:-}")
  [ "$found" = "$system" ] || echo "problem it runs $found, but the program says $system. Correct \`os\`"
  found=$(uname -m)
  [[ $found = x86_64 || $found = aarch64 ]] || echo "problem its architecture is $found. Only amd64 and arm64 are supported"
  [[ $(ip -o address) = *" $address/"* ]] || echo "problem it does not have the address $address. Correct \`address\`"
  [ "$(wc -l < /proc/swaps)" -le 1 ] || echo 'problem swap is on, so the kubelet would exit. Turn it off, also in /etc/fstab'
  [ "$(timedatectl show --property NTPSynchronized --value 2> /dev/null)" = yes ] || echo 'warning its clock is not synchronized'
  for port in "${@:3}"; do
    [ -z "$(ss -Hlnt "sport = :$port")" ] || echo "problem port $port is in use. \`ss -lntp\` shows by which process"
  done
}
