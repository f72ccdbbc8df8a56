#!/bin/bash
# The programs of a mock host, by the name under which this file is called. What they do is in /run/mock.
set -eu
cd /run/mock
unit=${*: -1}
[[ $unit = *.* ]] || unit+=.service

is_generated() { [ -e "/etc/containers/systemd/${unit%.*}.container" ]; }
has_unit() { [[ -e /etc/systemd/system/$unit || -e /usr/lib/systemd/system/$unit ]] || is_generated; }
require_unit() { has_unit || { echo "Unit $unit not found." >&2 && exit 5; }; }

case "${0##*/} $*" in
  'systemctl daemon-reload' | 'systemctl reset-failed '*) ;;
  'systemctl start '*) require_unit && : > "running/$unit" ;;
  'systemctl restart '* | 'systemctl reload-or-restart '*) require_unit && : > "running/$unit" && echo "$unit" >> restarts ;;
  'systemctl stop '*) require_unit && rm -f "running/$unit" ;;
  'systemctl enable --quiet '*) require_unit && ! is_generated && : > "enabled/$unit" ;;
  'systemctl disable --quiet --now '*) require_unit && rm -f {enabled,running}/"$unit" ;;
  'systemctl is-enabled '*) if [ -e "enabled/$unit" ]; then echo enabled; else echo disabled && exit 1; fi ;;
  'systemctl is-active --quiet '*) [ -e "running/$unit" ] ;;
  'systemctl show '*ExecMainStartTimestamp*) echo @1 ;;
  'systemctl show --property UnitFileState,'*)
    if [ -e "enabled/$unit" ]; then echo UnitFileState=enabled; elif is_generated; then echo UnitFileState=generated; fi
    if [ -e "running/$unit" ]; then echo ActiveState=active; else echo ActiveState=inactive; fi
    ;;
  'dpkg --print-architecture') echo amd64 ;;
  'dpkg '*--configure* | 'dpkg --audit' | 'apt-get '*' update') ;;
  'dpkg-query '*) grep -qxF "${*: -1}" packages && printf installed ;;
  'apt-get '*' install '*)
    for name; do
      echo "$name" >> packages
      # Debian starts the services that it installs.
      case $name in containerd | haproxy | keepalived) touch {enabled,running}/"$name.service" ;; esac
    done
    ;;
  'sysctl --quiet --load='*) sed -n 's/ *= */ /p' "${2#*=}" | while read -r name value; do echo "$value" > "kernel/$name"; done ;;
  'sysctl --values '*) cat "kernel/$2" 2> /dev/null || echo default ;;
  'sysctl --quiet --write '*=default) rm -f "kernel/${3%%=*}" ;;
  'sysctl --quiet --write '*) echo "${3#*=}" > "kernel/${3%%=*}" ;;
  'modprobe --all '*) echo modprobe >> restarts ;;
  'update-ca-certificates '* | 'hostname --file '*) echo "${0##*/}" >> restarts ;;
  'curl '*.sha256) sha256sum < "$0" ;;
  'curl '*--output*) cat "$0" > "${*: -2:1}" ;;
  'ctr '*' import --help' | 'ctr plugins list' | 'podman load '* | 'sync '*) ;;
  'ctr '*' import '*) echo "unpacking $(basename "${*: -1}" .tar)" ;;
  'ctr '*' label '*=pinned) : > "pinned/${*: -2:1}" ;;
  'ctr '*' label '*=) rm "pinned/${*: -2:1}" ;;
  'ctr '*' list --quiet') ls pinned ;;
  'kubeadm version '*) echo v1.34.3 ;;
  'kubeadm upgrade node phase kubelet-config '*) cat /etc/kvorum/patches/kubelet* > /var/lib/kubelet/config.yaml ;;
  'kubelet --version') echo Kubernetes v1.34.3 ;;
  'kubectl version --client' | 'kubectl '*' /readyz' | 'kubectl '*' get nodes '* | 'kubectl '*' get configmap kubeadm-config '*) ;;
  'kubectl '*' get lease '*) date ;;
  *) echo "${0##*/} $*" >> unknown && exit 127 ;;
esac
