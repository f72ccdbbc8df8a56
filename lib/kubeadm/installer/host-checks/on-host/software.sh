# list_config_files DIRECTORY...: the *.conf files in the order in which systemd reads them. A file hides those of the same name in
# later directories.
list_config_files() {
  local directory file
  for directory; do
    for file in "$directory"/*.conf; do echo "${file##*/}/$file"; done
  done | sort --stable --unique --field-separator=/ --key=1,1 | cut -d / -f 2-
}

examine_sysctl() {
  local file name value parameter
  local -A last_value=() last_file=()
  while IFS= read -r file; do
    # The program's own files, 90-kube*.conf, win over earlier ones, and may not be there yet.
    [[ ${file##*/} > 90-kube && -r $file ]] || continue
    while IFS='=' read -r name value; do
      name=${name#-} name=${name//\//.}
      [ "$name" != net.ipv4.conf.all.forwarding ] || name=net.ipv4.ip_forward
      last_value[$name]=$value last_file[$name]=$file
    done < <(tr -d '[:blank:]\r' < "$file" | grep -E '^-?[a-z][^=]*=')
  done < <(list_config_files {/etc,/run,/usr/local/lib,/usr/lib}/sysctl.d)
  for parameter in "${kernel_parameters[@]}"; do
    name=${parameter%=*}
    [ "${last_value[$name]:-${parameter#*=}}" != "${parameter#*=}" ] || continue
    file=$(readlink -f "${last_file[$name]}")
    report_problem "$file sets $name=${last_value[$name]} at the next boot, but Kubernetes needs ${parameter#*=}. Remove that line, or run:" \
      "echo $parameter >> /etc/sysctl.d/zz-kubernetes.conf"
  done
}

examine_leftovers() {
  examine_kubelet_drop_ins
  # Once a host has begun to join, the rest may belong to its own Pod network.
  [[ $host_state != member && $host_state != joining ]] || return 0
  examine_cni_configs
  # A host that was reset still has this mark, and loses the bridge before it joins.
  if [ ! -e /var/lib/kvorum/member ] && ip link show dev cni0 &> /dev/null; then
    report warn 'it has the bridge cni0 of an earlier Pod network, whose subnet may differ. Run: ip link delete cni0'
  fi
}

examine_kubelet_drop_ins() {
  local file program
  while IFS= read -r file; do
    program=$(sed -n 's/^ExecStart=\([^ ]\{1,\}\).*/\1/p' "$file" | tail -n 1)
    if [[ -z $program || $program = "$kubelet_binary" ]] || is_delivered "$file"; then continue; fi
    report_problem "$file starts $program instead of $kubelet_binary. Disable it:" \
      "mkdir -p /etc/systemd/system/kubelet.service.d && ln -sf /dev/null /etc/systemd/system/kubelet.service.d/${file##*/} && systemctl daemon-reload"
  done < <(list_config_files {/etc,/run,/usr/local/lib,/usr/lib}/systemd/system/kubelet.service.d)
}

# The runtime uses the first config in alphabetical order, and `kubeadm reset` removes none.
examine_cni_configs() {
  local file name
  for file in /etc/cni/net.d/*.{conf,conflist,json}; do
    name=${file##*/}
    if [[ " $own_cni_config ${removed_cni_configs[*]} " = *" $name "* ]] || is_delivered "$file"; then continue; fi
    if [[ $name < $own_cni_config ]]; then
      report_problem "Pods would use $file instead of the cluster's Pod network. If nothing needs it, run: rm $file"
    else
      report warn "Pods may use $file. Unless it belongs to the cluster's Pod network, run: rm $file"
    fi
  done
}

examine_docker() {
  local found
  found=$(dpkg-query --show --showformat '${db:Status-Status} ${Version}' containerd.io 2> /dev/null)
  [[ $found != 'installed '?* ]] ||
    report_problem "Docker's package containerd.io ${found#* } conflicts with the distribution's containerd. If nothing needs Docker, run:" \
      'apt-get remove containerd.io'
}

examine_containerd() {
  local found
  if command -v containerd > /dev/null; then
    found=$(containerd --version)
  else
    found=$(apt-cache policy containerd 2> /dev/null | grep Candidate:)
  fi
  if [[ $found =~ [\ v]([0-9]+\.[0-9]+\.[0-9]+) ]]; then echo "containerd ${BASH_REMATCH[1]}"; fi
}
