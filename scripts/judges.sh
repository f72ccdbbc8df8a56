#!/usr/bin/env bash
# Provides the real programs that judge what the library writes.
#
#   scripts/judges.sh                       every judge of the first table below
#   scripts/judges.sh etcd kube-apiserver   only these
#
# They go to a cache outside the checkout, in folders keyed by version; what is already there is left
# alone, so that a second run takes a second. The cache is ~/.cache/kvorum-judges (or below
# $XDG_CACHE_HOME); KVORUM_JUDGES names another folder. Programs end up in its bin/.
#
# What a machine must bring: go (1.27 or newer), node with npm, terraform, micromamba, and for Debian packages apt-get as root.
set -euo pipefail

# test/judges/kubernetes/releases.ts lists the same Kubernetes releases as the tables below.
KUBERNETES=v1.34.3
IGNITION=github.com/coreos/ignition/v2
CONTAINERD=github.com/containerd/containerd/v2

# One line a judge: its name, the function that provides it, and that function's arguments.
judges=(
  "etcd            go_command          go.etcd.io/etcd/server/v3 v3.6.16"
  "etcdctl-3.6     go_command          go.etcd.io/etcd/etcdctl/v3 v3.6.16"
  "etcdutl-3.6     go_command          go.etcd.io/etcd/etcdutl/v3 v3.6.16"
  "etcd-3.7        go_command          go.etcd.io/etcd/server/v3 v3.7.3"
  "etcdctl-3.7     go_command          go.etcd.io/etcd/etcdctl/v3 v3.7.3"
  "etcdutl-3.7     go_command          go.etcd.io/etcd/etcdutl/v3 v3.7.3"
  "etcd-3.5        go_command          go.etcd.io/etcd/server/v3 v3.5.35"
  "etcdctl-3.5     go_command          go.etcd.io/etcd/etcdctl/v3 v3.5.35"
  "etcdutl-3.5     go_command          go.etcd.io/etcd/etcdutl/v3 v3.5.35"
  "etcd-3.4        debian_file         etcd-server 3.4 usr/bin/etcd"
  "etcdctl-3.4     debian_file         etcd-client 3.4 usr/bin/etcdctl"
  "restic          debian_file         restic 0.14 usr/bin/restic"
  "rclone          debian_file         rclone 1.60 usr/bin/rclone"
  "restic-0.18     conda_or_go         restic 0.18.1 bin/restic github.com/restic/restic github.com/restic/restic/cmd/restic"
  "rclone-1.73     conda_or_go         rclone 1.73.3 bin/rclone github.com/rclone/rclone github.com/rclone/rclone"
  "minio           conda_file          minio-server 2025.01.20.14.49.07 bin/minio"
  "mc              conda_file          minio-client 2025.08.13.08.35.41 bin/mc"
  "promtool        debian_file         prometheus 2.42 usr/bin/promtool"
  "nmcli           debian_file         network-manager 1.42 usr/bin/nmcli libnm0"
  "busybox         debian_file         busybox-static 1:1.35 bin/busybox"
  "sshd            debian_file         openssh-server 1:9 usr/sbin/sshd libwrap0"
  "age             debian_file         age 1.1 usr/bin/age"
  "age-keygen      debian_file         age 1.1 usr/bin/age-keygen"
  "sops            conda_or_go         go-sops 3.13.1 bin/sops github.com/getsops/sops/v3 github.com/getsops/sops/v3/cmd/sops"
  "helm            conda_or_go         kubernetes-helm 4.2.0 bin/helm helm.sh/helm/v4 helm.sh/helm/v4/cmd/helm"
  "kube-apiserver  kubernetes_command  $KUBERNETES"
  "kube-scheduler  kubernetes_command  $KUBERNETES"
  "kube-controller-manager kubernetes_command $KUBERNETES"
  "kubelet         kubernetes_command  $KUBERNETES"
  "kubectl         kubernetes_command  $KUBERNETES"
  "kubeadm-1.34    kubernetes_command  $KUBERNETES kubeadm"
  "kubeadm-1.37    kubernetes_command  v1.37.2 kubeadm"
  # Not $KUBERNETES: this needs Go modules, and k8s.io/kube-proxy 0.34 cannot be downloaded everywhere that CI runs.
  "component-config kubernetes_source  v1.37.2 test/judges/component-config"
  "audit-loader-1.34 go_source k8s.io/apiserver v0.34.4 test/judges/audit-policy"
  "audit-loader-1.36 go_source k8s.io/apiserver v0.36.4 test/judges/audit-policy"
  "quadlet         conda_or_go         podman 5.6.2 libexec/podman/quadlet github.com/containers/podman/v5 github.com/containers/podman/v5/cmd/quadlet"
  "butane          go_command          $IGNITION v2.27.0 $IGNITION/butane/internal $IGNITION/butane/internal/version.Raw"
  "ignition-validate-2.26 go_command   $IGNITION v2.26.0 $IGNITION/validate $IGNITION/internal/version.Raw"
  "ignition-validate-2.24 with_debian_go_json go_command $IGNITION v2.24.0 $IGNITION/validate $IGNITION/internal/version.Raw"
  "ignition-validate-2.14 debian_file  ignition 2.14 usr/bin/ignition-validate"
  "ignition-2.14   debian_file         ignition 2.14 usr/lib/dracut/modules.d/30ignition/ignition"
  "butane-judge    go_source           $IGNITION v2.27.0 test/judges/butane"
  "ignition-judge-2.26 go_source       $IGNITION v2.26.0 test/judges/ignition"
  "ignition-judge-2.24 with_debian_go_json go_source $IGNITION v2.24.0 test/judges/ignition"
  "yaml-reader     go_source           gopkg.in/yaml.v3 v3.0.1 test/judges/yaml-reader"
  "manifest-reader go_source           k8s.io/apimachinery v0.34.4 test/judges/manifest-reader"
  "module-settings go_source           github.com/flant/addon-operator v1.17.9 test/judges/module-settings"
  "terraform       path_only           1.11"
  "terraform-1.15  conda_file          terraform 1.15.5 bin/terraform"
  "tofu            conda_file          opentofu 1.11.5 bin/tofu"
  "terraform-provider go_source        github.com/hashicorp/terraform-plugin-go v0.31.0 test/judges/terraform-provider"
  "shellcheck      path_or_debian      shellcheck"
  "curl            path_or_debian      curl"
  "openssl         path_or_debian      openssl"
  "systemd-analyze path_or_debian      systemd"
  "visudo          path_or_debian      sudo"
  "haproxy         path_or_debian      haproxy"
  "haproxy-newest  newest_debian_file  haproxy 3.3 usr/sbin/haproxy libc6 libgcc-s1 libstdc++6 libcrypt1 libjemalloc2 liblua5.4-0 libopentracing1 libopentracing-c-wrapper0t64 libpcre2-8-0 libssl3t64 libzstd1 zlib1g"
  "keepalived      path_or_debian      keepalived"
  "containerd      path_or_debian      containerd"
  "libvirtd        path_or_debian      libvirt-daemon"
  "virsh           path_or_debian      libvirt-clients"
  "virt-xml-validate path_or_debian    libvirt-clients"
  "xmllint         path_or_debian      libxml2-utils"
  "qemu-system-x86_64 path_or_debian   qemu-system-x86"
  "qemu-img        path_or_debian      qemu-utils"
  "xorrisofs       path_or_debian      xorriso"
  "sfdisk          path_or_debian      fdisk"
  "mkfs.xfs        path_or_debian      xfsprogs"
  "iptables        path_or_debian      iptables"
  "skopeo          path_or_debian      skopeo"
  "chromium        path_or_debian      chromium"
  "fish            path_or_debian      fish"
  "zsh             path_or_debian      zsh"
  "actionlint      conda_or_go         actionlint 1.7.12 bin/actionlint github.com/rhysd/actionlint github.com/rhysd/actionlint/cmd/actionlint"
  "cdk8s-cli       npm_command         cdk8s 2.207.105"
  "cdktf-cli       npm_command         cdktf 0.21.0"
  "cdktn           npm_packages        cdktf@npm:cdktn@0.24.0 constructs@10.7.2 cdk8s@2.70.152"
  "typescript      npm_command         tsc 7.1.2"
  # For the lab in test/lab.
  "etcd-3.6.5      go_command          go.etcd.io/etcd/server/v3 v3.6.5"
  "etcdctl-3.6.5   go_command          go.etcd.io/etcd/etcdctl/v3 v3.6.5"
  "etcdutl-3.6.5   go_command          go.etcd.io/etcd/etcdutl/v3 v3.6.5"
  "kube-proxy      kubernetes_command  $KUBERNETES"
  "coredns         conda_or_go         coredns 1.8.4 bin/coredns github.com/coredns/coredns github.com/coredns/coredns"
  "flanneld        flannel_command     v0.28.11 ."
  "install-conf    flannel_command     v0.28.11 ./cmd/install_conf"
  "tinyproxy       debian_file         tinyproxy-bin 1.11 usr/bin/tinyproxy"
  "docker-registry path_or_debian      docker-registry"
  "debootstrap     path_or_debian      debootstrap"
  "apt-ftparchive  path_or_debian      apt-utils"
  "conntrack       path_or_debian      conntrack"
  "nft             path_or_debian      nftables"
  "rsync           path_or_debian      rsync"
  "ssh             path_or_debian      openssh-client"
)

# Only Go modules provide these, and not every Go proxy serves them. If it rejects the download, they are marked as unavailable:
# their suites are then skipped, and .ci/run lists them. Any other failure is still an error.
optional=(butane butane-judge ignition-validate-2.26 ignition-judge-2.26)

# CI does not need these, and many take long to build: they are installed only when named.
on_request=(
  "etcd-3.5.21     go_command         go.etcd.io/etcd/server/v3 v3.5.21"
  "etcdctl-3.5.21  go_command         go.etcd.io/etcd/etcdctl/v3 v3.5.21"
  "etcdutl-3.5.21  go_command         go.etcd.io/etcd/etcdutl/v3 v3.5.21"
  "etcd-3.5.30     go_command         go.etcd.io/etcd/server/v3 v3.5.30"
  "etcd-3.6.8      go_command         go.etcd.io/etcd/server/v3 v3.6.8"
  "etcd-3.6.6      go_command         go.etcd.io/etcd/server/v3 v3.6.6"
  "etcdctl-3.6.6   go_command         go.etcd.io/etcd/etcdctl/v3 v3.6.6"
  "etcdutl-3.6.6   go_command         go.etcd.io/etcd/etcdutl/v3 v3.6.6"
  "kubeadm-1.31    kubernetes_command v1.31.4 kubeadm"
  "kubelet-1.31    kubernetes_command v1.31.4 kubelet"
  "kube-apiserver-1.31 kubernetes_command v1.31.4 kube-apiserver"
  "kube-scheduler-1.31 kubernetes_command v1.31.4 kube-scheduler"
  "kube-controller-manager-1.31 kubernetes_command v1.31.4 kube-controller-manager"
  "kubeadm-1.32    kubernetes_command v1.32.3 kubeadm"
  "kubelet-1.32    kubernetes_command v1.32.3 kubelet"
  "kube-apiserver-1.32 kubernetes_command v1.32.3 kube-apiserver"
  "kube-scheduler-1.32 kubernetes_command v1.32.3 kube-scheduler"
  "kube-controller-manager-1.32 kubernetes_command v1.32.3 kube-controller-manager"
  "kubeadm-1.33    kubernetes_command v1.33.4 kubeadm"
  "kubelet-1.33    kubernetes_command v1.33.4 kubelet"
  "kubectl-1.33    kubernetes_command v1.33.4 kubectl"
  "kube-proxy-1.33 kubernetes_command v1.33.4 kube-proxy"
  "kube-apiserver-1.33 kubernetes_command v1.33.4 kube-apiserver"
  "kube-scheduler-1.33 kubernetes_command v1.33.4 kube-scheduler"
  "kube-controller-manager-1.33 kubernetes_command v1.33.4 kube-controller-manager"
  "kubeadm-1.35    kubernetes_command v1.35.4 kubeadm"
  "kubelet-1.35    kubernetes_command v1.35.4 kubelet"
  "kubectl-1.35    kubernetes_command v1.35.4 kubectl"
  "kube-proxy-1.35 kubernetes_command v1.35.4 kube-proxy"
  "kube-apiserver-1.35 kubernetes_command v1.35.4 kube-apiserver"
  "kube-scheduler-1.35 kubernetes_command v1.35.4 kube-scheduler"
  "kube-controller-manager-1.35 kubernetes_command v1.35.4 kube-controller-manager"
  "kubeadm-1.36    kubernetes_command v1.36.8 kubeadm"
  "kubelet-1.36    kubernetes_command v1.36.8 kubelet"
  "kubectl-1.36    kubernetes_command v1.36.8 kubectl"
  "kube-proxy-1.36 kubernetes_command v1.36.8 kube-proxy"
  "kube-apiserver-1.36 kubernetes_command v1.36.8 kube-apiserver"
  "kube-scheduler-1.36 kubernetes_command v1.36.8 kube-scheduler"
  "kube-controller-manager-1.36 kubernetes_command v1.36.8 kube-controller-manager"
  "e2e-1.36        kubernetes_tests   v1.36.8"
  "agnhost-1.36    kubernetes_package v1.36.8 k8s.io/kubernetes/test/images/agnhost"
  "sample-apiserver-1.36 kubernetes_package v1.36.8 k8s.io/sample-apiserver"
  "ginkgo-1.36     kubernetes_package v1.36.8 github.com/onsi/ginkgo/v2/ginkgo"
  "nginx           debian_file        nginx 1.22 usr/sbin/nginx"
  "dig             path_or_debian     bind9-dnsutils"
  "nc.openbsd      path_or_debian     netcat-openbsd"
  "kubelet-1.37    kubernetes_command v1.37.2 kubelet"
  "kube-apiserver-1.37 kubernetes_command v1.37.2 kube-apiserver"
  "kube-scheduler-1.37 kubernetes_command v1.37.2 kube-scheduler"
  "kube-controller-manager-1.37 kubernetes_command v1.37.2 kube-controller-manager"
  "containerd-2    go_command         $CONTAINERD v2.3.9 $CONTAINERD/cmd/containerd $CONTAINERD/version.Version"
  "containerd-shim-2 go_command       $CONTAINERD v2.3.9 $CONTAINERD/cmd/containerd-shim-runc-v2 $CONTAINERD/version.Version"
  "ctr-2           go_command         $CONTAINERD v2.3.9 $CONTAINERD/cmd/ctr $CONTAINERD/version.Version"
  "ignition-image  disk_image          test/judges/hypervisors/build-image.sh"
  "cloud-image     disk_image          test/judges/hypervisors/build-cloud-image.sh"
  "yandex-provider provider_command    github.com/yandex-cloud/terraform-provider-yandex v0.130.0"
  "fake-cloud      go_module          test/judges/fake-cloud"
)

fail() {
  echo "judges.sh: $*" >&2
  exit 1
}

# need COMMAND WHY
need() {
  command -v "$1" > /dev/null || fail "$1 is missing: $2"
}

# link NAME FILE: bin/NAME, replaced in one step, so that a suite that runs meanwhile finds either.
link() {
  ln -s "../$2" "$work/link-$1"
  mv -Tf "$work/link-$1" "$cache/bin/$1"
}

# keep FOLDER KEY: moves a finished build into place; one that another run has put there stays.
keep() {
  mv -T "$1" "$cache/programs/$2" 2> /dev/null || [ -d "$cache/programs/$2" ] ||
    fail "cannot move $1 to $cache/programs/$2"
}

# --- one function a way of having a program; each prints what it did, in a few words ---

# go_build NAME VERSION PACKAGE LDFLAGS [GO_COMMAND]: builds in the throw-away module of the current folder.
go_build() {
  local go_json=$PWD/unpacked/usr/share/gocode/src/github.com/coreos/go-json
  if ${use_debian_go_json:-false}; then
    unpack_debian bookworm golang-github-coreos-go-json-dev
    echo 'module github.com/coreos/go-json' > "$go_json/go.mod"
    go mod edit -replace "github.com/coreos/go-json=$go_json"
  fi
  # Go 1.27 words its JSON errors differently from the Go that the releases of Ignition and Butane are built with.
  case $1 in ignition* | butane*) local -x GOEXPERIMENT=nojsonv2 ;; esac
  mkdir out
  # The linker drops the debug information, so the compiler need not write it.
  # shellcheck disable=SC2086 # the command can be several words
  CGO_ENABLED=0 GOWORK=off GOFLAGS='-mod=mod -trimpath -buildvcs=false' \
    go ${5:-build} -gcflags all=-dwarf=false -ldflags "-s -w $4" -o "out/$1" "$3" >&2
  keep out "$1-$2"
}

# go_command NAME MODULE VERSION [PACKAGE [STAMP]]: a command of a Go module; STAMP is the variable that holds its version.
# `go install PACKAGE@VERSION` refuses modules with replace directives, a module of one's own does not. A program
# behaves as the Go release of its main module's go line: a low one here is raised to what MODULE itself has.
go_command() {
  local name=$1 module=$2 version=$3 package=${4:-$2} stamp=${5:-}
  if [ ! -x "$cache/programs/$name-$version/$name" ]; then
    need go "Go 1.27 or newer builds $name"
    go mod init judge >&2
    go mod edit -go=1.21 -require "$module@$version"
    go_build "$name" "$version" "$package" "${stamp:+-X $stamp=$version}"
    echo -n 'built '
  fi
  link "$name" "programs/$name-$version/$name"
  echo "$version"
}

# try_conda NAME VERSION PACKAGE FILE: caches a program from conda-forge. It does nothing if micromamba is missing or
# conda-forge lacks this version, and the caller then builds the command.
try_conda() {
  local name=$1 version=$2 package=$3 file=$4
  if [ ! -x "$cache/programs/$name-$version/$name" ] && command -v micromamba > /dev/null &&
    micromamba create --yes --quiet --no-deps --root-prefix "$work/conda" --prefix "$PWD/env" --override-channels \
      --channel conda-forge "$package==${version#v}" >&2; then
    mkdir out
    cp "env/$file" "out/$name"
    keep out "$name-$version"
    echo -n 'installed '
  fi
}

# conda_file NAME PACKAGE VERSION FILE: a program that only conda-forge provides.
conda_file() {
  try_conda "$1" "v$3" "$2" "$4"
  [ -x "$cache/programs/$1-v$3/$1" ] || fail "$1 needs micromamba, and $2 $3 from conda-forge"
  link "$1" "programs/$1-v$3/$1"
  echo "v$3"
}

# conda_or_go NAME CONDA_PACKAGE VERSION FILE MODULE PACKAGE: a Go program that takes minutes to build, from conda-forge if possible.
conda_or_go() {
  try_conda "$1" "v$3" "$2" "$4"
  go_command "$1" "$5" "v$3" "$6"
}

# with_debian_go_json NAME FUNCTION ARGUMENT...: builds a program with Debian's package of Ignition's JSON decoder. That module
# has no release, so not every Go proxy has it.
with_debian_go_json() {
  local name=$1 build=$2 use_debian_go_json=true
  shift 2
  "$build" "$name" "$@"
}

# go_source NAME MODULE VERSION FOLDER: a program of this repository, built with one version of a module. Its key holds the
# source's digest too, so that an edited program is built again.
go_source() {
  local name=$1 module=$2 version=$3 source=$checkout/$4 key
  key=$version-$(cat "$source"/*.go | sha256sum | cut -c1-12)
  if [ ! -x "$cache/programs/$name-$key/$name" ]; then
    need go "Go 1.27 or newer builds $name"
    cp "$source"/*.go .
    go mod init judge >&2
    go mod edit -require "$module@$version"
    go_build "$name" "$key" . ''
    echo -n 'built '
  fi
  link "$name" "programs/$name-$key/$name"
  echo "$version"
}

# go_module NAME FOLDER: a program of this repository that has its own go.mod. Its key is the digest of the source.
go_module() {
  local name=$1 source=$checkout/$2 key
  key=$(cat "$source"/*.go "$source"/go.{mod,sum} | sha256sum | cut -c1-12)
  if [ ! -x "$cache/programs/$name-$key/$name" ]; then
    need go "Go 1.27 or newer builds $name"
    cp "$source"/*.go "$source"/go.{mod,sum} .
    go_build "$name" "$key" . ''
    echo -n 'built '
  fi
  link "$name" "programs/$name-$key/$name"
  echo "$key"
}

# kubernetes_module VERSION: makes the current folder a module that needs k8s.io/kubernetes. Its go.mod points the staging
# modules at folders of its own repository; outside of it they are modules v0.MINOR.PATCH.
kubernetes_module() {
  local version=$1 manifest staging
  go mod init judge >&2
  go mod edit -require "k8s.io/kubernetes@$version"
  manifest=$(go mod download -json "k8s.io/kubernetes@$version" | sed -n 's/^\t"GoMod": "\(.*\)",$/\1/p')
  [ -f "$manifest" ] || fail "go mod download does not say where the go.mod of k8s.io/kubernetes is"
  while read -r staging _; do
    go mod edit -replace "$staging=$staging@v0.${version#v1.}"
  done < <(sed -n 's|^\(replace\)\{0,1\}[[:space:]]*\(k8s.io/.* => ./staging/.*\)|\2|p' "$manifest")
}

# kubernetes_command NAME VERSION [COMMAND]: a Kubernetes command, by default the one called NAME. It comes from conda-forge if
# possible, because a build takes minutes.
kubernetes_command() {
  local name=$1 version=$2 command=${3:-$1} package
  case $command in
    kubectl) package=kubernetes-client ;;
    kubeadm | kubelet | kube-proxy) package=kubernetes-node ;;
    *) package=kubernetes-server ;;
  esac
  try_conda "$name" "$version" "$package" "bin/$command"
  kubernetes_package "$name" "$version" "k8s.io/kubernetes/cmd/$command"
}

# kubernetes_package NAME VERSION PACKAGE [GO_COMMAND]: a program of k8s.io/kubernetes, or of a module that it requires.
kubernetes_package() {
  local name=$1 version=$2 minor stamp=k8s.io/component-base/version
  if [ ! -x "$cache/programs/$name-$version/$name" ]; then
    need go "Go 1.27 or newer builds $name"
    kubernetes_module "$version"
    minor=${version#v1.}
    minor=${minor%%.*}
    go_build "$name" "$version" "$3" \
      "-X $stamp.gitVersion=$version -X $stamp.gitMajor=1 -X $stamp.gitMinor=$minor" "${4:-}"
    echo -n 'built '
  fi
  link "$name" "programs/$name-$version/$name"
  echo "$version"
}

# kubernetes_tests NAME VERSION: e2e.test, which has Kubernetes' conformance tests.
kubernetes_tests() {
  kubernetes_package "$1" "$2" k8s.io/kubernetes/test/e2e 'test -c -vet=off'
}

# kubernetes_source NAME VERSION FOLDER: a program of this repository, built with k8s.io/kubernetes.
kubernetes_source() {
  local name=$1 version=$2 source=$checkout/$3 key
  key=$version-$(cat "$source"/*.go | sha256sum | cut -c1-12)
  if [ ! -x "$cache/programs/$name-$key/$name" ]; then
    need go "Go 1.27 or newer builds $name"
    cp "$source"/*.go .
    kubernetes_module "$version"
    go mod tidy >&2
    go_build "$name" "$key" . ''
    echo -n 'built '
  fi
  link "$name" "programs/$name-$key/$name"
  echo "$version"
}

# flannel_command NAME VERSION PACKAGE: a static flannel program, compiled without the backends that need cgo or rare modules.
flannel_command() {
  local name=$1 version=$2 source
  if [ ! -x "$cache/programs/$name-$version/$name" ]; then
    need go "Go 1.27 or newer builds $name"
    source=$(go mod download -json "github.com/flannel-io/flannel@$version" | sed -n 's/^\t"Dir": "\(.*\)",$/\1/p')
    [ -d "$source" ] || fail "go mod download does not say where flannel is"
    cp -R --no-preserve=mode "$source/." .
    sed -i -E '/_ ".*\/backend\/(udp|tencentvpc|wireguard)"/d' main.go
    go_build "$name" "$version" "$3" ''
    echo -n 'built '
  fi
  link "$name" "programs/$name-$version/$name"
  echo "$version"
}

# provider_command NAME MODULE VERSION: the checksum database does not know all that it is made of; its own go.sum does.
provider_command() {
  local name=$1 module=$2 version=$3 source
  if [ ! -x "$cache/programs/$name-$version/$name" ]; then
    need go "Go 1.27 or newer builds $name"
    go mod init judge >&2
    go mod edit -require "$module@$version"
    source=$(go mod download -json "$module@$version" | sed -n 's/^\t"Dir": "\(.*\)",$/\1/p')
    [ -f "$source/go.sum" ] || fail "go mod download does not say where the go.sum of $module is"
    cat "$source/go.sum" >> go.sum
    go_build "$name" "$version" "$module" ''
    echo -n 'built '
  fi
  link "$name" "programs/$name-$version/$name"
  echo "$version"
}

# path_only NAME VERSION: a program that only the machine can bring: neither Debian nor the Go proxy has it.
path_only() {
  command -v "$1" > /dev/null || fail "$1 is missing: install $2 or newer"
  echo "on the machine: $(command -v "$1")"
}

# path_or_debian NAME PACKAGE: the machine's own program, else the one of a Debian package.
path_or_debian() {
  if ! command -v "$1" > /dev/null; then
    need apt-get "it installs the package $2 (or install $1 yourself)"
    [ "$(id -u)" = 0 ] || fail "$1 is missing, and only root can install the package $2"
    export DEBIAN_FRONTEND=noninteractive
    apt-get -q -o DPkg::Lock::Timeout=300 update >&2
    # The package of a server starts it, unless a policy says otherwise.
    local policy=/usr/sbin/policy-rc.d
    if [ -e "$policy" ]; then policy=; else printf '#!/bin/sh\nexit 101\n' > "$policy" && chmod +x "$policy"; fi
    local status=0
    apt-get -q -y -o DPkg::Lock::Timeout=300 install --no-install-recommends "$2" >&2 || status=$?
    [ -z "$policy" ] || rm -f "$policy"
    [ "$status" = 0 ] || fail "apt-get cannot install the package $2"
    echo -n 'installed, '
  fi
  echo "on the machine: $(command -v "$1")"
}

# debian_mirror: the machine's own mirror if it runs Debian, and otherwise Debian's default.
debian_mirror() {
  local mirror
  # shellcheck disable=SC2016 # apt replaces the field
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p)
  echo "${mirror:-http://deb.debian.org/debian}"
}

# unpack_debian SUITE[,SUITE] PACKAGE...: downloads the newest packages of these suites into the current folder, and unpacks them into
# unpacked/. apt gets its own lists, once a run, so the machine's release does not matter and stays as it is.
unpack_debian() {
  local apt=$work/apt-$1 keyring=/usr/share/keyrings/debian-archive-keyring.gpg suite deb
  local own=(-q -o "Dir::Etc::SourceList=$apt/sources.list" -o "Dir::Etc::SourceParts=$apt/parts"
    -o "Dir::Etc::Preferences=$apt/preferences" -o "Dir::Etc::PreferencesParts=$apt/parts" -o "Dir::State::Lists=$apt/lists"
    -o Dir::State::status=/dev/null -o "Dir::Cache=$apt/cache" -o Dir::Cache::pkgcache=pkgcache.bin
    -o APT::Default-Release= -o Acquire::Languages=none)
  need apt-get "it downloads the package $2"
  need dpkg-deb "it unpacks the package $2"
  if [ ! -e "$apt/updated" ]; then
    [ -e "$keyring" ] || fail "$keyring is missing: install the package debian-archive-keyring"
    mkdir -p "$apt"/{lists/partial,cache/archives/partial,parts}
    for suite in ${1//,/ }; do echo "deb [signed-by=$keyring] $(debian_mirror) $suite main"; done > "$apt/sources.list"
    printf 'Package: *\nPin: release *\nPin-Priority: 500\n' > "$apt/preferences"
    apt-get "${own[@]}" -o APT::Update::Error-Mode=any update >&2
    touch "$apt/updated"
  fi
  apt-get "${own[@]}" download "${@:2}" >&2
  for deb in ./*.deb; do dpkg-deb --extract "$deb" unpacked; done
}

# debian_file NAME PACKAGE VERSION FILE [LIBRARY...]: one file of a Debian 12 package, which is unpacked and not installed: a
# package of a server would start it. Its version must begin with VERSION. LIBRARY is a package whose libraries it needs.
debian_file() {
  local name=$1 package=$2 version=$3 file=$4 found
  shift 4
  if [ ! -x "$cache/programs/$name-debian/$name" ]; then
    unpack_debian bookworm "$package" "$@"
    found=$(dpkg-deb --field "$package"_*.deb Version)
    [[ $found == "$version".* ]] || fail "$package is $found in Debian 12, and $version is needed"
    mkdir out
    if [ $# = 0 ]; then
      cp "unpacked/$file" "out/$name"
    else
      mkdir out/libraries
      cp "unpacked/$file" "out/libraries/$name"
      cp -P unpacked/usr/lib/*-linux-gnu/*.so* out/libraries/
      # shellcheck disable=SC2016 # the variables are for the shell of the program
      printf '#!/bin/sh\nfolder=$(dirname "$(realpath "$0")")/libraries\nLD_LIBRARY_PATH=$folder exec "$folder/%s" "$@"\n' \
        "$name" > "out/$name"
      chmod +x "out/$name"
    fi
    keep out "$name-debian"
    echo -n 'installed '
  fi
  link "$name" "programs/$name-debian/$name"
  echo "$version of Debian"
}

# newest_debian_file NAME PACKAGE VERSION FILE LIBRARY...: one file of the newest package that Debian has in any suite, VERSION or
# later. It runs with the libraries of its own suite, the C library and its loader among them.
newest_debian_file() {
  local name=$1 package=$2 version=$3 file=$4 found
  shift 4
  if [ ! -x "$cache/programs/$name-debian/$name" ]; then
    unpack_debian sid,experimental "$package" "$@"
    found=$(dpkg-deb --field "$package"_*.deb Version)
    dpkg --compare-versions "$found" ge "$version" || fail "$package is $found in Debian, and $version is needed"
    mkdir -p out/libraries
    cp "unpacked/$file" "out/libraries/$name"
    cp -P unpacked/usr/lib/*-linux-gnu/*.so* out/libraries/
    # shellcheck disable=SC2016 # the variables are for the shell of the program
    printf '#!/bin/sh\nfolder=$(dirname "$(realpath "$0")")/libraries\nexec "$folder"/ld-linux-*.so.* --library-path "$folder" "$folder/%s" "$@"\n' \
      "$name" > "out/$name"
    chmod +x "out/$name"
    keep out "$name-debian"
    echo -n 'installed '
  fi
  link "$name" "programs/$name-debian/$name"
  echo "$version of Debian, or later"
}

# disk_image NAME SCRIPT: a folder with the image.qcow2 that a script of this repository builds from Debian's packages.
disk_image() {
  local name=$1 script=$checkout/$2 key
  key=$(sha256sum < "$script" | cut -c1-12)
  if [ ! -d "$cache/programs/$name-$key" ]; then
    path_or_debian mmdebstrap mmdebstrap >&2
    path_or_debian qemu-img qemu-utils >&2
    mkdir out
    "$script" out/image.qcow2 >&2
    keep out "$name-$key"
    echo -n 'built '
  fi
  link "$name" "programs/$name-$key"
  echo "$key"
}

# npm_command NAME COMMAND VERSION: a command of the npm package NAME, in a folder of its own.
npm_command() {
  local name=$1 command=$2 version=$3
  if [ ! -x "$cache/programs/$name-$version/node_modules/.bin/$command" ]; then
    need npm "npm installs $name"
    mkdir out
    echo '{ "private": true }' > out/package.json
    npm install --prefix out --no-audit --no-fund --no-package-lock --ignore-scripts "$name@$version" >&2
    keep out "$name-$version"
    echo -n 'installed '
  fi
  link "$command" "programs/$name-$version/node_modules/.bin/$command"
  echo "$version"
}

# npm_packages NAME PACKAGE...: a folder with packages that cannot be installed beside those of this repository.
npm_packages() {
  local name=$1 key
  shift
  key=$(printf '%s ' "$@" | sha256sum | cut -c1-12)
  if [ ! -d "$cache/programs/$name-$key" ]; then
    need npm "npm installs $name"
    mkdir out
    echo '{ "private": true }' > out/package.json
    npm install --prefix out --no-audit --no-fund --no-package-lock --ignore-scripts "$@" >&2
    keep out "$name-$key"
    echo -n 'installed '
  fi
  link "$name" "programs/$name-$key"
  echo "$*"
}

# --- the run ---

# A machine may have no HOME, or one that is not there yet, or one that cannot be.
HOME=${HOME:-$(getent passwd "$(id -u)" | cut -d: -f6)}
cache=${KVORUM_JUDGES:-${XDG_CACHE_HOME:-$HOME/.cache}/kvorum-judges}
mkdir -p "$cache/bin" "$cache/programs" "$cache/logs" ||
  fail "cannot write to $cache: KVORUM_JUDGES names another folder"
cache=$(cd "$cache" && pwd)
# go and npm want a home for their own caches.
mkdir -p "$HOME" 2> /dev/null && [ -w "$HOME" ] || HOME=$cache/home
mkdir -p "$HOME"
export HOME
checkout=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
work=$(mktemp -d "$cache/work.XXXXXX")
trap 'rm -rf "$work"' EXIT

names=("$@")
for row in "${judges[@]}"; do
  [ $# -gt 0 ] || names+=("${row%% *}")
done

broken=()
for name in "${names[@]}"; do
  rule=
  for row in "${judges[@]}" "${on_request[@]}"; do
    [ "${row%% *}" = "$name" ] && rule=$row
  done
  [ -n "$rule" ] || fail "no judge is called $name; there are: $(printf '%s ' "${judges[@]%% *}" "${on_request[@]%% *}")"
  read -r _ provide arguments <<< "$rule"

  begin=$SECONDS
  log=$cache/logs/$name.log
  folder=$(mktemp -d "$work/XXXXXX")
  # A subshell that is no condition: a failing command inside ends it, and only it.
  set +e
  # shellcheck disable=SC2086 # the arguments of a row are words
  outcome=$(set -e; cd "$folder"; "$provide" "$name" $arguments 2> "$log")
  status=$?
  set -e
  rm -f "$cache/bin/$name.unavailable"
  if [ "$status" = 0 ]; then
    case $outcome in
      built* | installed*) echo "$name: $outcome, $((SECONDS - begin)) s" ;;
      on*) echo "$name: $outcome" ;;
      *) echo "$name: cached $outcome" ;;
    esac
  elif [[ " ${optional[*]} " = *" $name "* ]] && grep -qE '\.(zip|mod|info): (403|404|410) ' "$log"; then
    touch "$cache/bin/$name.unavailable"
    echo "$name: UNAVAILABLE, the Go proxy does not serve it. Its suites are skipped. See $log"
  else
    broken+=("$name")
    echo "$name: FAILED after $((SECONDS - begin)) s, the end of $log:"
    tail -n 20 "$log" | sed 's/^/  /'
  fi
done

echo "programs: $cache/bin"
[ ${#broken[@]} = 0 ] || fail "not available: ${broken[*]}"
