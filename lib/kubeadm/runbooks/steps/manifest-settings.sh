# Compares the manifests of a master with those that kubeadm would write. A list of settings has one line for each:
# "COMPONENT: NAME", a tab, and the value. Only names are ever shown, because values may be secrets.

# Lines for a master: defines the functions, and sets stored to the ClusterConfiguration of the cluster.
define_comparison() {
  scratch=$(mktemp -d /run/kvorum-edits.XXXXXX)
  trap 'rm -rf "$scratch"' EXIT
  # @find_stored@
  # kubectl reads the YAML, so its style does not count. Its errors would quote the file.
  read_manifest() {
    # shellcheck disable=SC2016 # these are variables of the template
    kubectl patch --local --type=merge --patch={} --filename="$1" --output=go-template='
      {{- define "value"}}{{print . | printf "\t%q\n"}}{{end}}
      {{- range $key, $value := .metadata.labels}}label {{$key}}{{template "value" $value}}{{end}}
      {{- range $key, $value := .metadata.annotations}}annotation {{$key}}{{template "value" $value}}{{end}}
      {{- range $key, $value := .spec}}{{if not (eq $key "containers" "volumes")}}spec.{{$key}}{{template "value" $value}}{{end}}{{end}}
      {{- range $index, $container := .spec.containers}}{{if $index}}container {{.name}}{{template "value" .}}{{else}}
        {{- range $key, $value := .}}{{if not (eq $key "command" "args" "env" "volumeMounts")}}{{$key}}{{template "value" $value}}{{end}}{{end}}
        {{- range .command}}command{{template "value" .}}{{end}}{{range .args}}command{{template "value" .}}{{end}}
        {{- range .env}}env {{.name}}{{template "value" (or .value .valueFrom "")}}{{end}}
        {{- range $mount := .volumeMounts}}{{range $.spec.volumes}}{{if eq .name $mount.name -}}
          volume {{.name}}{{printf "\t%q\t%q" (or .hostPath.path . | print) $mount.mountPath}}
          {{- template "value" (print (or $mount.readOnly false) (or .hostPath.type "") (or $mount.subPath ""))}}
        {{- end}}{{end}}{{end}}
      {{- end}}{{end}}' 2> /dev/null
  }
  # list_settings FOLDER: leaves out what kubeadm derives from the host, from the members, or from other settings.
  list_settings() {
    local pod fields
    for pod in @pods@; do
      if [ ! -e "/etc/kubernetes/manifests/$pod.yaml" ]; then continue; fi
      if ! fields=$(read_manifest "$1/$pod.yaml"); then printf '%s: the whole manifest, which kubectl cannot read\t%s\n' "$pod" "$1" && continue; fi
      awk -F '\t' -v pod="$pod" '
        function unquote(text) { return substr(text, 2, length(text) - 2) }
        function as_folder(path) { path = path "/"; gsub(/\/+/, "/", path); return path }
        function add_flag(name, value) {
          if (name == "--data-dir") data = as_folder(value)
          else if (name !~ /^--initial-cluster(-state)?$/) { print pod ": " name "\t" value; count[name]++; order[name] = order[name] "\t" value }
        }
        open != "" {
          has_value = $1 == "command" && $2 !~ /^"-/
          add_flag(open, has_value ? unquote($2) : "true")
          open = ""
          if (has_value) next
        }
        $1 == "command" && match($2, /^"--[a-z0-9-]+=/) { add_flag(substr($2, 2, RLENGTH - 2), unquote(substr($2, RLENGTH))); next }
        $1 == "command" && $2 ~ /^"--[a-z0-9-]+"$/ { open = unquote($2); next }
        $1 ~ /^volume / && data != "" && index(data, mount = as_folder(unquote($3))) == 1 {
          if (length(mount) > longest) { longest = length(mount); on_host = as_folder(unquote($2)) substr(data, longest + 1) }
          next
        }
        $1 ~ /^volume (ca-certs|etc-pki.*|.*-ca-certificates)$/ && $2 == $3 && $2 ~ /^"\/(etc\/(ssl\/certs|pki.*)|.*\/ca-certificates)"$/ { next }
        $1 == "image" { sub(/(:[^:\/]+)?(@sha256:.*)?"$/, "") }
        $1 ~ /Probe$/ { sub(/host:[^ ]* /, "") }
        $2 !~ /^"(<nil>|(map)?\[\]|IfNotPresent)"$/ { print pod ": " $0 }
        END {
          if (open != "") add_flag(open, "true")
          if (data != "") print pod ": --data-dir\t" (longest ? on_host : data)
          for (name in count) if (count[name] > 1) print pod ": the order of " name order[name]
        }' <<< "$fields"
    done | sed -E '/^etcd: --(experimental-initial-corrupt-check.true|feature-gates.InitialCorruptCheck=true|(experimental-)?watch-progress-notify-interval.5s)$/d' | sort -u
  }
  # @plan_patches@
  # list_planned CONFIGURATION
  list_planned() {
    local folder settings=$1
    folder=$(mktemp -d "$scratch/XXXXXX")
    {
      printf '%s\n' "$settings"
# @this_host@
    } > "$folder/kubeadm.conf"
# @plan_others@
# @plan_etcd@
    # kubeadm 1.31 writes them to a subfolder.
    find "$folder" -mindepth 2 -name '*.yaml' -exec mv {} "$folder" ';'
    list_settings "$folder"
  }
  list_settings /etc/kubernetes/manifests > "$scratch/running"
}
find_stored() {
  stored=$(kubectl -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}')
}
plan_others() {
    KUBEADM_INIT_DRYRUN_DIR=$folder kubeadm init phase control-plane all --dry-run --config="$folder/kubeadm.conf" > /dev/null
}
plan_etcd() {
    KUBEADM_INIT_DRYRUN_DIR=$folder kubeadm init phase etcd local --dry-run --config="$folder/kubeadm.conf" > /dev/null
}

# Lines for a master: sets wanted to the program's ClusterConfiguration, with the version that the cluster runs.
find_wanted() {
  version=$(sed -n "s/^kubernetesVersion: //p" <<< "$stored")
  wanted=$(awk -v version="$version" '/^kubernetesVersion: / { $2 = version } 1' <<< "$configuration")
}

this_host() {
    printf '\n---\napiVersion: kubeadm.k8s.io/@api@\nkind: InitConfiguration\n'
    echo "localAPIEndpoint: {advertiseAddress: $address}"
    echo "nodeRegistration: {name: $host, criSocket: unix:///run/containerd/containerd.sock}"
}
with_patches() {
    echo "patches: {directory: @folder@}"
}
