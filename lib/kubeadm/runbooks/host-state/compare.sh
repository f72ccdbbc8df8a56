# Functions for a host that compare it with what it should have. status.sh and the repairs use the same ones.

files() {
  record=/var/lib/kvorum/delivered
  # @describe_files@
  # has_record: while `before` exists, files are being delivered, and the record may be behind.
  has_record() { [ "$(head -n 1 "$record/list" 2> /dev/null)" = 'format 1' ] && [ ! -e "$record/before" ]; }
  recorded_digest() { if has_record; then awk -v path="$*" 'substr($0, length($1 $2) + 3) == path { print $1 }' "$record/list"; fi; }
  # delivered_hosts: our lines of /etc/hosts. Others may add their own.
  delivered_hosts() { grep -s ' # kvorum$' "$record/copies/etc/hosts" || cat "$record/copies/etc/hosts"; }
  # compare_files: prints `missing PATH`, `changed PATH` and `added PATH`. Of the mode, only the right to execute counts.
  compare_files() {
    local state path
    if ! has_record; then return; fi
    { tail -n +2 "$record/list" | cut -d ' ' -f 3- | grep '^/' || true; list_overrides; } | sort -u | describe_files | awk '
      function state() { return $1 " " int($2 / 100) % 2 }
      { path = substr($0, length($1 $2) + 3) }
      FILENAME != "-" { if (path ~ /^\//) recorded[path] = state(); next }
      !(path in recorded) { print "added", path; next }
      { if (recorded[path] != state()) print "changed", path; delete recorded[path] }
      END { for (path in recorded) print "missing", path }' "$record/list" - | sort -k 2 | while read -r state path; do
      if [ "$state $path" = 'changed /etc/hosts' ] && ! grep -qvxFf /etc/hosts <<< "$(delivered_hosts)"; then continue; fi
      # A member that has data does not read these flags.
      if [[ $state$path = changed*/manifests/etcd.yaml ]] &&
        [ "$(grep -v -e --initial-cluster "$path")" = "$(grep -v -e --initial-cluster "$record/copies$path")" ]; then continue; fi
      echo "$state $path"
    done
  }
  # compare_parameters: prints the kernel parameters of Kubernetes that have another value now.
  compare_parameters() {
    local name value
    if ! has_record; then return; fi
    { cat "$record"/copies/etc/sysctl.d/90-kube{rnetes,let}-parameters.conf 2> /dev/null || true; } | while read -r name _ value; do
      if [[ $name = [a-z]* ]] && [ "$(cat "/proc/sys/${name//.//}" 2> /dev/null)" != "$value" ]; then echo "$name=$value"; fi
    done
  }
}

services() {
  kubelet_answers() {
    local port bound
    bound=$(sed -n 's/^healthzBindAddress: \([0-9.]*\)$/\1/p' /var/lib/kubelet/config.yaml 2> /dev/null || true)
    port=$(sed -n 's/^healthzPort: //p' /var/lib/kubelet/config.yaml 2> /dev/null || true)
    [ "$port" = 0 ] || curl --silent --fail --noproxy '*' --max-time 10 --output /dev/null "http://${bound:-127.0.0.1}:${port:-10248}/healthz"
  }
  # compare_services: prints `STATE NAME`: looping, stopped, disabled or hung. Without a record, only the kubelet and its runtime are known.
  compare_services() {
    local wanted=kubelet enabled='' state name
    if grep -qs containerd.sock /var/lib/kubelet/{kubeadm-flags.env,*config.yaml}; then wanted="containerd $wanted"; fi
    if has_record; then enabled=$(sed -n 's/^enabled - //p' "$record/list" | xargs); fi
    systemctl show --property=Id,LoadState,ActiveState,SubState,Result,NRestarts,UnitFileState,StateChangeTimestampMonotonic "${services[@]/%/.service}" |
      awk -F = -v now="$(cut -d . -f 1 /proc/uptime)" -v wanted=" $wanted $enabled " -v enabled=" $enabled " '
        function flush(name, age) {
          name = of["Id"]
          sub(/\.service$/, "", name)
          age = now - of["StateChangeTimestampMonotonic"] / 1000000
          if (name == "" || !index(wanted, " " name " ")) name = ""
          else if (of["Result"] == "start-limit-hit" || of["SubState"] == "auto-restart" || of["NRestarts"] > 1 && age < 10) print "looping", name
          else if (of["ActiveState"] ~ /^(inactive|failed)$/) print "stopped", name
          else if (index(enabled, " " name " ") && of["UnitFileState"] ~ /^(disabled|masked)/) print "disabled", name
          else if (age > 60) print "running", name
          split("", of)
        }
        { if ($0 == "") flush(); else of[$1] = $2 }
        END { flush() }' | while read -r state name; do
      case $state/$name in
        running/kubelet) if [ -e /var/lib/kubelet/config.yaml ] && ! kubelet_answers; then echo "hung $name"; fi ;;
        running/containerd) if command -v ctr > /dev/null && ! timeout 15 ctr version > /dev/null 2>&1; then echo "hung $name"; fi ;;
        running/*) ;;
        *) echo "$state $name" ;;
      esac
    done
  }
}

# Expiry is left to renew-certificates and renew-kubelets. Without the CA or openssl nothing can be told.
credentials() {
  pki=@pki@
  can_verify() { command -v openssl > /dev/null && grep -qs 'BEGIN CERTIFICATE' "$pki/$*.crt"; }
  # is_pair CA CERTIFICATE KEY [OPTION...]: whether the CA has signed the certificate, and the key belongs to it. The last two are PEM text.
  is_pair() {
    local ca=$1 certificate=$2 key=$3 public
    shift 3
    public=$(printf '%s\n' "$key" | openssl pkey -passin pass: -pubout 2> /dev/null) &&
      [ "$public" = "$(printf '%s\n' "$certificate" | openssl x509 -noout -pubkey 2> /dev/null)" ] &&
      printf '%s\n' "$certificate" | openssl verify -partial_chain -no_check_time -CAfile "$pki/$ca.crt" "$@" > /dev/null 2>&1
  }
  # damaged_certificates: prints their names, for a master.
  damaged_certificates() {
    local name ca options
    for name in @certificates@; do
      options=()
      case $name in front-proxy-client) ca=front-proxy-ca ;; *etcd*) ca=etcd/ca ;; *) ca=ca ;; esac
      case $name in apiserver | etcd/server | etcd/peer) if [[ $address != *[a-z]* ]]; then options=(-verify_ip "$address"); fi ;; esac
      if ! can_verify "$ca" || [ ! -e "$pki/$ca.key" ]; then continue; fi
      # A cluster may use other files.
      if [ "$name" != etcd/healthcheck-client ] && ! grep -qsF "=$pki/$name.crt" /etc/kubernetes/manifests/*.yaml; then continue; fi
      is_pair "$ca" "$(cat "$pki/$name.crt" 2> /dev/null)" "$(cat "$pki/$name.key" 2> /dev/null)" "${options[@]}" || echo "$name"
    done
  }
  # read_kubeconfig NAME: sets server, authority, certificate and key.
  read_kubeconfig() {
    local fields='{.clusters[0].cluster.server}|{.clusters[0].cluster.certificate-authority-data}|{.users[0].user.client-certificate-data}|{.users[0].user.client-key-data}'
    IFS='|' read -r server authority certificate key < <(kubectl config view "--kubeconfig=/etc/kubernetes/$*.conf" --raw --flatten --minify -o "jsonpath=$fields" 2> /dev/null) || true
    authority=$(printf %s "$authority" | base64 -d) certificate=$(printf %s "$certificate" | base64 -d) key=$(printf %s "$key" | base64 -d)
  }
  # damaged_kubeconfigs NAME...
  damaged_kubeconfigs() {
    local name server authority certificate key ours
    if ! can_verify ca || ! command -v kubectl > /dev/null; then return; fi
    ours=$(openssl x509 -in "$pki/ca.crt" 2> /dev/null | sed -n 2,4p) || return 0
    for name; do
      # Other kinds of credentials cannot be verified here.
      if grep -qsE '^ *(token|tokenFile|exec):' "/etc/kubernetes/$name.conf"; then continue; fi
      read_kubeconfig "$name"
      if ! is_pair ca "$certificate" "$key" || [[ $authority != *"$ours"* ]]; then
        echo "$name"
      elif [ -e /var/lib/kvorum/member ] && [ "$server" != 'https://@endpoint@' ] && [ "$server" != "https://$address:6443" ]; then
        echo "$name"
      fi
    done
  }
}

works() {
  # works POD: whether it answers on this host. etcd may do so without a majority.
  works() {
    local url
    case $1 in
      etcd) url='http://127.0.0.1:2381/health?serializable=true' ;;
      kube-apiserver) url=https://$address:6443/readyz ;;
      kube-controller-manager) url=https://127.0.0.1:10257/healthz ;;
      kube-scheduler) url=https://127.0.0.1:10259/healthz ;;
    esac
    curl --silent --fail --insecure --max-time 5 --output /dev/null "$url"
  }
}

# Records what the following lines change, however they end. A full disk must not stop them.
keep_record() {
  if [ -e /var/lib/kvorum/delivered/list ] && bash /etc/kvorum/record.sh begin; then exec 8> >(cat; bash /etc/kvorum/record.sh end); fi
}
