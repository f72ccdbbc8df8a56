# Functions for a host that compare it with what it should have. status.sh and the repairs use the same ones.

files() {
  record=/var/lib/kvorum/delivered
  # @describe_files@
  # has_record: while `before` exists, files are being delivered, and the record may be behind.
  has_record() {
    local format
    [ -f "$record/list" ] && read -r format < "$record/list" && [ "$format" = 'format 1' ] && [ ! -e "$record/before" ]
  }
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
    [ "$port" = 0 ] || curl --silent --fail --max-time 10 --output /dev/null "http://${bound:-127.0.0.1}:${port:-10248}/healthz"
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

# Expiry is left to renew-certificates and renew-kubelets. The checks need the CA and openssl.
credentials() {
  pki=@pki@
  can_verify() { command -v openssl > /dev/null && [[ -f $pki/$1.crt && $(< "$pki/$1.crt") = *'BEGIN CERTIFICATE'* ]]; }
  # Starting openssl takes longer than its work. So the credentials are collected first, and one call reads many.
  declare -A certificate_of=() key_of=() signed_by=()
  # collect NAME CERTIFICATE KEY CA [OPTION...]: the certificate and the key are PEM text.
  collect() {
    certificate_of[$1]="${2%%-----END CERTIFICATE-----*}-----END CERTIFICATE-----" key_of[$1]=$3
    signed_by[${*:4}]+=" $1"
  }
  # public_keys -certs|-keys: the public part of each one on standard input, as a line.
  public_keys() {
    openssl storeutl -passin pass: -text -noout "$@" /dev/stdin 2> /dev/null |
      awk '/^ +[0-9a-f:]+$/ { if (is_public) printf "%s", $1; next } is_public { print "" } { is_public = /^ *([Mm]odulus|pub):/ } END { if (is_public) print "" }'
  }
  # have_keys NAME...: whether each key belongs to its certificate.
  have_keys() {
    local name public
    public=$(for name; do printf '%s\n' "${certificate_of[$name]}"; done | public_keys -certs)
    [ "$(grep -c . <<< "$public")" = $# ] && [ "$public" = "$(for name; do printf '%s\n' "${key_of[$name]}"; done | public_keys -keys)" ]
  }
  # are_signed 'CA [OPTION...]' NAME...
  are_signed() (
    read -ra signer <<< "${*:1:1}"
    files=()
    for name in "${@:2}"; do exec {file}< <(printf '%s\n' "${certificate_of[$name]}") && files+=("/dev/fd/$file"); done
    openssl verify -partial_chain -no_check_time -CAfile "$pki/${signer[0]}.crt" "${signer[@]:1}" "${files[@]}" > /dev/null 2>&1
  )
  # find_missing_name: prints the endpoint's name if the host's own clients use it, and the API server's certificate lacks it.
  find_missing_name() {
    local url='https://@endpoint@' name check=-checkhost
    name=${url#https://} && name=${name%:*}
    if [[ $name != *[a-z]* ]]; then check=-checkip; fi
    if ! grep -qsF "server: $url" /etc/kubernetes/admin.conf; then return 0; fi
    if grep -qs -e tls-server-name -e insecure-skip-tls-verify -e --tls-sni-cert-key /etc/kubernetes/{admin.conf,manifests/kube-apiserver.yaml}; then return 0; fi
    if [[ $(openssl x509 -noout "$check" "$name" -in "$pki/apiserver.crt" 2> /dev/null) = *'does NOT match'* ]]; then echo "$name"; fi
  }
  # A cluster may use other files than kubeadm's.
  collect_certificates() {
    local name ca manifests options certificate key
    manifests=$(cat /etc/kubernetes/manifests/*.yaml 2> /dev/null || true)
    for name in @certificates@; do
      options=()
      case $name in front-proxy-client) ca=front-proxy-ca ;; *etcd*) ca=etcd/ca ;; *) ca=ca ;; esac
      case $name in apiserver | etcd/server | etcd/peer) if [[ $address != *[a-z]* ]]; then options=(-verify_ip "$address"); fi ;; esac
      if ! can_verify "$ca" || [ ! -e "$pki/$ca.key" ] || [[ $name != etcd/healthcheck-client && $manifests != *"=$pki/$name.crt"* ]]; then continue; fi
      if [[ $name = apiserver && -n $(find_missing_name) ]]; then echo "$name.crt" && continue; fi
      read_text certificate "$pki/$name.crt"
      read_text key "$pki/$name.key"
      collect "$name.crt" "$certificate" "$key" "$ca" "${options[@]}"
    done
  }
  # collect_kubeconfig NAME: prints the name if the file is damaged in another way than by its certificate.
  collect_kubeconfig() {
    local file=/etc/kubernetes/$1 text name value server='' authority='' certificate='' key=''
    read_text text "$file"
    # Other kinds of credentials cannot be verified here.
    if ! can_verify ca || [[ $text =~ \ (token|tokenFile|exec): ]]; then return; fi
    # kubectl decides about anything but the lines that kubeadm writes.
    if [[ $text != *current-context:\ ?* ]] || grep -qvE '^(- |  |    )?[a-zA-Z-]+:( [^ "'\'']+)?$' <<< "$text"; then
      if ! command -v kubectl > /dev/null; then return; fi
      text=$(kubectl config view "--kubeconfig=$file" --raw --flatten --minify 2> /dev/null || true)
    fi
    while read -r name value; do
      case $name in *-data:) value=$(printf %s "$value" | base64 -d 2> /dev/null || true) ;; c*-*:) if [[ $value = /* ]]; then read_text value "$value"; else read_text value "/etc/kubernetes/$value"; fi ;; esac
      case $name in server:) server=$value ;; certificate-authority*) authority=$value ;; client-certificate*) certificate=$value ;; client-key*) key=$value ;; esac
    done < <(grep -E '^ *(server|certificate-authority|client-certificate|client-key)(-data)?:' <<< "$text" || true)
    read_text value "$pki/ca.crt"
    value=${value#*BEGIN CERTIFICATE-----}
    # kubeadm encodes the CA again, so the line breaks may differ.
    value=${value//[[:space:]]/} authority=${authority//[[:space:]]/}
    if [[ $authority != *"${value:0:190}"* ]] || { [ -e /var/lib/kvorum/member ] && [ "$server" != 'https://@endpoint@' ] && [ "$server" != "https://$address:6443" ]; }; then
      echo "${file##*/}"
    else
      collect "${file##*/}" "$certificate" "$key" ca
    fi
  }
  # read_text VARIABLE FILE: without a subshell, and without the final line break. A missing file is empty.
  read_text() {
    local content='' path=${*:2}
    if [ -f "$path" ]; then IFS= read -r -d '' content < "$path" || true; fi
    printf -v "$1" %s "${content%$'\n'}"
  }
  # damaged_credentials NAME...: of `certificates` and the named kubeconfigs, prints the files that are damaged.
  damaged_credentials() (
    for name; do
      if [ "$name" = certificates ]; then collect_certificates; else collect_kubeconfig "$name.conf"; fi
    done
    if [ "${#signed_by[@]}" = 0 ]; then return; fi
    has_all_keys=yes
    have_keys "${!key_of[@]}" || has_all_keys=''
    for signer in "${!signed_by[@]}"; do
      read -ra signed <<< "${signed_by[$signer]}"
      if [ -n "$has_all_keys" ] && are_signed "$signer" "${signed[@]}"; then continue; fi
      for name in "${signed[@]}"; do have_keys "$name" && are_signed "$signer" "$name" || echo "$name"; done
    done | sort
  )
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
    if curl --silent --fail --insecure --max-time 5 --output /dev/null "$url"; then return 0; fi
    # A controller that serves its metrics on the host's address does not listen on the loopback address.
    [[ $url = */healthz ]] && curl --silent --fail --insecure --max-time 5 --output /dev/null "${url/127.0.0.1/$address}"
  }
}

# Records what the following lines change, however they end. A full disk must not stop them.
keep_record() {
  if [ -e /var/lib/kvorum/delivered/list ] && bash /etc/kvorum/record.sh begin; then exec 8> >(cat; bash /etc/kvorum/record.sh end); fi
}
