#!/usr/bin/env bash
# mock-hosts.sh CREATED [APPLIED...]: installs two hosts from the output of a synth, and then runs the apply.sh of each other one.
# It describes them after each, in the files STEP.HOST of the current folder. The hosts are overlays of this system without
# devices, with mock-program.sh for everything that would reach the kernel or a network.
set -euo pipefail
[ $$ = 1 ] || { echo 'this script needs its own network, mount, UTS and PID namespaces' >&2 && exit 1; }
declare -A addresses=(['master-0']=10.0.0.10 ['worker-0']=10.0.0.20)
mocks=$PWD/mocks
mkdir "$mocks" && mount -t tmpfs tmpfs "$mocks"

cat > "$mocks/ssh" << END
#!/bin/bash
[[ "\${*:1:\$#-1}" =~ 10\.0\.0\.[0-9]+ ]] || exit 255
exec chroot "$mocks/\$BASH_REMATCH/root" env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin bash -c "\${*: -1}"
END
chmod +x "$mocks/ssh"
export HOME=$mocks PATH=$mocks:$PATH

# boot ADDRESS
boot() {
  local disk=$mocks/$1 root=$mocks/$1/root name
  mkdir -p "$disk"/{root,upper,work}
  mount -t overlay overlay -o "lowerdir=/,upperdir=$disk/upper,workdir=$disk/work" "$root"
  mount -t proc -o ro proc "$root/proc"
  for name in run dev tmp; do mount -t tmpfs tmpfs "$root/$name"; done
  cp -a /dev/{null,zero,urandom,fd,stdin,stdout,stderr} "$root/dev"
  rm -rf "$root"/etc/{containerd,haproxy,keepalived,kubernetes,kvorum,modules-load.d,sysctl.d} "$root"/var/lib/{etcd,kubelet,kvorum} "$root"/usr/local/bin/kube*
  mkdir -p "$root"/run/mock/{enabled,running,kernel,pinned} "$root"/usr/lib/systemd/system{,-generators}
  touch "$root"/run/mock/{restarts,unknown,{enabled,running}/systemd-timesyncd.service} "$root"/opt/{first,second}.tar \
    "$root"/usr/lib/systemd/system/{containerd,haproxy,keepalived,systemd-timesyncd}.service \
    "$root/usr/lib/systemd/system-generators/podman-system-generator"
  printf '%s\n' systemd-timesyncd ca-certificates > "$root/run/mock/packages"
  echo '127.0.0.1 localhost' > "$root/etc/hosts"
  install "$(dirname "$0")/mock-program.sh" "$root/run/mock/program"
  for name in systemctl dpkg dpkg-query apt-get sysctl modprobe swapon swapoff hostname update-ca-certificates curl ctr podman sync; do
    ln -sf /run/mock/program "$root/usr/local/sbin/$name"
  done
}

# Runs on a host, and leaves what a join does.
join_cluster() {
  mkdir -p /var/lib/kubelet /etc/kubernetes/manifests
  kubeadm upgrade node phase kubelet-config --patches /etc/kvorum/patches
  sed -nE '/kubeletExtraArgs:/,/^[a-z]/{s/^ *- name: (.*)/--\1=/p; s/^ *value: "?([^"]*)"?/\1/p}' /etc/kvorum/kubeadm.yaml | paste -d '' - - |
    grep -v '^--node-labels=' | LC_ALL=C sort | xargs | sed 's/.*/KUBELET_KUBEADM_ARGS="&"/' > /var/lib/kubelet/kubeadm-flags.env
  touch /var/lib/kvorum/{member,begun-join} /etc/kubernetes/kubelet.conf
  [ -e /etc/kvorum/pki/ca.key ] || return 0
  touch /etc/kubernetes/admin.conf
  echo '    image: registry.k8s.io/kube-apiserver:v1.34.3' > /etc/kubernetes/manifests/kube-apiserver.yaml
}

# describe ADDRESS: prints lines with a name, a tab and a value, and forgets the restarts.
describe() (
  cd "$mocks/$1/upper"
  find . -type f -exec md5sum {} + | sed -E 's/^(\w+)  \.(.*)/\2\t\1/'
  find . ! -type d ! -type c -printf '/%P\t%m %U:%G %l\n'
  cd ../root
  awk -F : '{ print "user " $1 "\t" $0 }' etc/passwd
  awk -F : '$4 { print "members of " $1 "\t" $4 }' etc/group
  awk -F : '$2 ~ /^\$/ { print "password of " $1 "\t" $2 }' etc/shadow
  cd run/mock
  find enabled running pinned -type f -printf '%h %f\tyes\n'
  grep -r '' kernel | sed 's|/| |; s/:/\t/'
  sed 's/^/restarted\t/' restarts && : > restarts
  sed 's/^/unknown command\t/' unknown
)

outputs=("$@")
for step in "${!outputs[@]}"; do cp -a "${outputs[step]}" "$mocks/output-$step"; done
# test/conformance/machine/installer-host.test.ts sets up real disks.
sed -i '/^main /i put_disk() { :; }; put_bind_mount() { :; }' "$mocks"/output-*/hosts/*/install.sh
for host in "${!addresses[@]}"; do
  boot "${addresses[$host]}"
  ssh "${addresses[$host]}" 'bash -s install' < "$mocks/output-0/hosts/$host/install.sh"
  ssh "${addresses[$host]}" "$(declare -f join_cluster); join_cluster"
done
for step in "${!outputs[@]}"; do
  if [ "$step" != 0 ]; then bash "$mocks/output-$step/apply.sh" --wait 5 < /dev/null &> "$step.log" || mv "$step.log" "$step.failure"; fi
  for host in "${!addresses[@]}"; do describe "${addresses[$host]}" > "$step.$host"; done
done
