# Functions for a master that find what its owner has added to kubeadm's files.

pods() {
  pod_folder=/etc/kubernetes/manifests kept_pods=/etc/kubernetes/kept-manifests
  components='etcd|kube-apiserver|kube-controller-manager|kube-scheduler'
  # read_pod FILE: sets pod_name, pod_words, and an entry in mount_points, host_paths and mount_types for each mount. Fails if it is not a Pod.
  read_pod() {
    local manifest=$1 field value template='{{define "container"}}{{range .command}}word {{.}}{{"\x00"}}{{end}}{{range .args}}word {{.}}{{"\x00"}}{{end}}
      {{- range .volumeMounts}}at {{.mountPath}}{{"\x00"}}mount {{.name}}/{{or .subPath ""}}{{"\x00"}}{{end}}{{end}}
      {{- if eq .kind "Pod"}}name {{.metadata.name}}{{"\x00"}}
      {{- range .spec.volumes}}{{if .hostPath}}volume {{.name}} {{or .hostPath.type "any"}} {{.hostPath.path}}{{"\x00"}}{{end}}{{end}}
      {{- range .spec.initContainers}}{{template "container" .}}{{end}}{{range .spec.containers}}{{template "container" .}}{{end}}{{end}}'
    local point volume
    local -A volumes=()
    pod_name='' pod_words=() mount_points=() host_paths=() mount_types=()
    if [ ! -f "$manifest" ] || ! grep -q containers "$manifest"; then return 1; fi
    if ! command -v kubectl > /dev/null; then echo "install kubectl on $host: it is needed to read the static Pods" >&2 && exit 1; fi
    while IFS= read -r -d '' field; do
      value=${field#* }
      case $field in
        name\ *) pod_name=${value//[^a-z0-9.-]/-} ;;
        word\ *) pod_words+=("$value") ;;
        volume\ *) volumes["/${value%% *}"]=${value#* } ;;
        at\ *) point=${value%/} ;;
        mount\ *)
          volume=${volumes["/${value%%/*}"]-}
          if [ -z "$volume" ]; then continue; fi
          volume=${volume%/}/${value#*/} && volume=${volume%/}
          mount_points+=("$point") host_paths+=("${volume#* }") mount_types+=("${volume%% *}")
          ;;
      esac
    done < <(KUBECONFIG=/dev/null kubectl annotate --local -f - unused- -o "go-template=$template" < "$manifest" 2> /dev/null)
    [ -n "$pod_name" ]
  }
  # read_extra_pod FILE: the same, but fails for kubeadm's Pods and for copies of them.
  read_extra_pod() {
    local manifest=$1
    pod_name=''
    [[ ! ${manifest##*/} =~ ^($components)\.yaml ]] && read_pod "$manifest" && [[ ! $pod_name =~ ^($components)$ ]]
  }
  # is_from_kubeadm PATH
  is_from_kubeadm() {
    [[ ${1#@pki@/} =~ ^(ca|sa|apiserver(-kubelet-client|-etcd-client)?|front-proxy-(ca|client)|etcd/(ca|server|peer|healthcheck-client))\.(crt|key|pub)$ ||
      ${1#/etc/kubernetes/} =~ ^((super-)?admin|(bootstrap-)?kubelet|controller-manager|scheduler)\.conf$ || ${1#"$pod_folder"/} =~ ^($components)\.yaml ]]
  }
  # encode PATH: as one word that is safe to print. `printf %b` decodes it.
  encode() {
    local LC_ALL=C rest=$1
    while [[ $rest =~ ^([A-Za-z0-9/._+=,:-]*)([^A-Za-z0-9/._+=,:-])(.*)$ ]]; do
      printf '%s\\x%02x' "${BASH_REMATCH[1]}" "'${BASH_REMATCH[2]}"
      rest=${BASH_REMATCH[3]}
    done
    printf '%s\n' "$rest"
  }
}

files() {
  # digest_of PATH: a checksum, `folder`, `missing`, or `special` for a socket or a device.
  digest_of() {
    local path=$1
    if [ -f "$path" ]; then sha256sum < "$path" | cut -c 1-32; elif [ -d "$path" ]; then echo folder; elif [ -e "$path" ]; then echo special; else echo missing; fi
  }
  # print_file KIND PATH: fails for a file that belongs to one host, or that was printed before.
  print_file() {
    local kind=$1 path=$2 digest
    if [ -n "${printed["/$path"]-}" ] || is_from_kubeadm "$path"; then return 1; fi
    case $path in
      '' | /proc/* | /sys/* | /dev/* | /run/* | /var/run/* | /var/lib/kubelet/* | *.sock | *.pid | *.lock) return 1 ;;
      /etc/hosts | /etc/hostname | /etc/resolv.conf | /etc/machine-id | /etc/localtime) return 1 ;;
      /var/log/* | *.log | *.log.*) if [ ! -d "$path" ]; then return 1; fi ;;
    esac
    if is_from_kubeadm "$(realpath -m "$path")"; then return 1; fi
    digest=$(digest_of "$path")
    if [ "$digest" = special ]; then return 1; fi
    printed["/$path"]=yes
    echo "$kind $pod_name ${digest:-missing} $(encode "$path")"
  }
  # print_folder KIND PATH
  print_folder() {
    local kind=$1 path
    while IFS= read -r -d '' path; do print_file "$kind" "$path" || true; done < <(find -H "$2" -xdev -xtype f -print0 | sort -z)
  }
  # find_on_host PATH: sets on_host to where a path of the Pod is on the host. The longest mount point wins.
  find_on_host() {
    local inside=$1 i longest=-1
    for i in "${!mount_points[@]}"; do
      if [[ $inside/ = "${mount_points[i]}"/* ]] && ((${#mount_points[i]} > longest)); then
        longest=${#mount_points[i]} on_host=${host_paths[i]}${inside#"${mount_points[i]}"}
      fi
    done
    ((longest >= 0))
  }
  # print_referenced KIND PATH: a file of the Pod, and those that it refers to, such as the client key in a webhook's kubeconfig.
  print_referenced() {
    local kind=$1 inside=$2 other keys='path|kubeConfigFile|kubeconfig|certificate-authority|client-certificate|client-key|tokenFile|caBundle|clientCert|clientKey'
    if ! find_on_host "$inside" || [ -d "$on_host" ] || ! print_file "$kind" "$on_host" || [ ! -f "$on_host" ]; then return 0; fi
    while IFS= read -r other; do
      if [[ $other != /* ]]; then other=$(realpath -ms "${inside%/*}/$other"); fi
      if find_on_host "$other" && [ -f "$on_host" ]; then print_referenced "$kind" "$other"; fi
    done < <(grep -Iv '^ *#' "$on_host" | grep -oE "\b($keys)\"?: *(\"[^\"]+|'[^']+|[^\"' ,}[:cntrl:]]+)" | sed -E "s/^[^:]*: *[\"']?//")
  }
  # print_pod_files KIND: the files that the flags and the mounts of the Pod refer to.
  print_pod_files() {
    local kind=$1 word flag='' values value i
    for word in "${pod_words[@]}"; do
      if [[ $word = -* ]]; then flag=${word%%=*} word=${word#*=}; fi
      if [[ $word != /* ]]; then continue; fi
      case $flag in
        --tls-sni-cert-key) IFS=, read -ra values <<< "${word%%:*}" ;;
        *) values=("$word") ;;
      esac
      for value in "${values[@]}"; do
        case $flag in
          # The Pod writes there, or `kubeadm join` downloads the file.
          *-dir | *-log | *log-path | *log-file | *logfile | --log-outputs | --etcd-cafile | --etcd-certfile | --etcd-keyfile)
            if find_on_host "$value" && [ ! -d "$on_host" ]; then printed["/$on_host"]=yes; fi
            ;;
          *) print_referenced "$kind" "$value" ;;
        esac
      done
    done
    for i in "${!host_paths[@]}"; do
      value=${host_paths[i]}
      if [[ -f $value || ${mount_types[i]} =~ ^(File|Directory)$ ]]; then print_file "$kind" "$value" || true; fi
      if [[ $kind != mounted || ! -d $value ]]; then continue; fi
      # Other folders hold data, or belong to the operating system.
      case $value in
        /etc/kubernetes | "$pod_folder" | /etc/ssl | /etc/ssl/certs | /etc/pki | /etc/pki/ca-trust* | /etc/ca-certificates | /etc/ssh | /etc/systemd* | /etc/cni* | /opt/cni* | /opt/bin) ;;
        /etc/* | /usr/local/etc/* | /opt/* | /srv/*) if [ "$(find -H "$value" -xdev -printf . | head -c 101 | wc -c)" -le 100 ] && [ "$(du -sxDm "$value" | cut -f 1)" -le 10 ]; then print_folder "$kind" "$value"; fi ;;
      esac
    done
  }
  # list_extra_files: prints `KIND POD DIGEST PATH`. KIND is `required` by the control plane, another static `pod`, or `mounted` by one.
  list_extra_files() {
    local file patch_folder='@patches@'
    local -A printed=()
    for file in "$pod_folder"/{etcd,kube-apiserver,kube-controller-manager,kube-scheduler}.yaml; do
      if [ ! -e "$file" ]; then file=/etc/kubernetes/stopped/${file##*/}; fi
      if ! grep -qs hostPath "$file"; then continue; fi
      if ! read_pod "$file"; then echo "kubectl cannot read $file on $host. Fix that file" >&2 && return 1; fi
      print_pod_files required
    done
    if [ -d "$patch_folder" ]; then
      pod_name=kubeadm
      print_file required "$patch_folder" || true
      print_folder required "$patch_folder"
    fi
    for file in "$pod_folder"/*; do
      if read_extra_pod "$file" && print_file pod "$file"; then print_pod_files mounted; fi
    done
  }
}
