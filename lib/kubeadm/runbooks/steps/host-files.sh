# Sets files and units to those of the host. A line of files has a path, a mode, and the content in base64. A path alone must not exist.
of_host() {
  # In the lists, * stands for all workers.
  if [ -e /etc/kubernetes/admin.conf ]; then key=$host; else key='*'; fi
  own_lines() { awk -v key=",$key," 'index("," $1 ",", key) { sub(/^[^ ]* /, ""); print }'; }
  files=$(own_lines <<< "$all_files")
  units=$(own_lines <<< "$all_units")
  if [ -z "$files" ]; then echo "$host is a master, but not in the program" >&2 && exit 1; fi
}

# The host has the files and timers of the new settings
is_host_files() {
  on "$1" << 'HOST'
# @of_host@
while read -r path mode content; do
  if [[ -z $mode && ! -e $path ]]; then continue; fi
  if [ -z "$mode" ] || ! base64 -d <<< "$content" | cmp -s - "$path"; then echo "no: $path differs on $host" && return; fi
done <<< "$files"
for unit in $units; do
  if ! systemctl is-active --quiet "$unit"; then echo "no: $unit does not run on $host" && return; fi
done
echo yes
HOST
}
do_host_files() {
  on "$1" << 'HOST'
# @of_host@
while read -r path mode content; do
  if [ -z "$mode" ]; then
    if [[ $path = *.timer && -e $path ]]; then systemctl disable --now "${path##*/}"; fi
    rm -f "$path"
    continue
  fi
  if base64 -d <<< "$content" | cmp -s - "$path"; then continue; fi
  mkdir -p "${path%/*}"
  # kubeadm would read a temporary file among its patches.
  base64 -d <<< "$content" > /etc/kvorum/host-file.part
  chmod "$mode" /etc/kvorum/host-file.part
  sync /etc/kvorum/host-file.part
  mv /etc/kvorum/host-file.part "$path"
  if command -v restorecon > /dev/null; then restorecon "$path"; fi
done <<< "$files"
systemctl daemon-reload
for unit in $units; do systemctl enable --now "$unit"; done
HOST
}

# The host has the cluster's CA without its chain
is_signing_ca() {
  on "$1" << 'HOST'
if sed '/-END CERTIFICATE-/q' @pki@/ca.crt | cmp -s - @file@; then echo yes; else echo no; fi
HOST
}
do_signing_ca() {
  on "$1" << 'HOST'
install -d -m 755 @folder@
sed '/-END CERTIFICATE-/q' @pki@/ca.crt > @file@.part
chmod 644 @file@.part
sync @file@.part
mv @file@.part @file@
HOST
}

# The kubelet runs with the new settings
is_restart_kubelet() {
  on "$1" << 'HOST'
config=/var/lib/kubelet/config.yaml
started=$(systemctl show --timestamp=unix --property ExecMainStartTimestamp --value kubelet)
if [[ ! $config -nt @patches@ || ${started#@} -lt $(stat -c %Y "$config") ]]; then echo no && return; fi
answer curl --silent --insecure --max-time 5 --output /dev/null "https://$address:10250/healthz"
HOST
}
do_restart_kubelet() {
  on "$1" << 'HOST'
kubeadm upgrade node phase kubelet-config --patches @patches@
systemctl restart kubelet
HOST
}
