# Runs on a master and signs with its CA, so it needs neither etcd nor an API server. Deckhouse hosts have no kubeadm.
sign_kubelet() {
  umask 077
  new=/run/kvorum-kubelet
  mkdir -p "$new"
  printf '[req]\ndistinguished_name = name\n[name]\n' > "$new/settings"
  printf 'keyUsage = critical, digitalSignature, keyEncipherment\nextendedKeyUsage = clientAuth\n' > "$new/uses"
  openssl ecparam -genkey -noout -name prime256v1 -out "$new/key"
  openssl req -new -config "$new/settings" -key "$new/key" -subj "/O=system:nodes/CN=$user" -out "$new/request"
  openssl x509 -req -days 365 -in "$new/request" -extfile "$new/uses" -set_serial "0x$(openssl rand -hex 8)" \
    -CA /etc/kubernetes/pki/ca.crt -CAkey /etc/kubernetes/pki/ca.key -out "$new/certificate" 2> /dev/null
  credentials=$(cat "$new/certificate" "$new/key")
  rm -r "$new"
}

# No certificate has expired
is_sign_ended() {
  status=0
  on "$1" << 'HOST' || status=$?
if ! command -v openssl > /dev/null; then echo "no: openssl is needed to sign the new certificates and is not installed on the host" && return; fi
# @find_expired@
if [ -z "$expired" ]; then echo yes; else echo "no:$expired has expired"; fi
HOST
  skip_if_lost "$1" "$status"
}
do_sign_ended() {
  on "$1" << 'HOST'
# Only on masters with an expired certificate.
umask 077
mkdir -p /var/lib/kvorum
# @archive@
# @find_expired@
# @sign_again@
for file in $expired; do sign_again "$file"; done
# The components read their client certificates only at startup.
crictl ps --quiet --name "^kube-(apiserver|controller-manager|scheduler)" | xargs --no-run-if-empty --max-args=1 crictl stop --timeout=10
# Restarting the kubelet resets the back-off of crashing Pods.
systemctl restart kubelet
HOST
}

# Prints the certificate in a PEM file or a kubeconfig.
certificate_in() {
  certificate_in() {
    case $1 in *.conf) sed -n 's/.*client-certificate-data: //p' "$1" | base64 -d ;; *) cat "$1" ;; esac
  }
}

# Sets `expired` to the files whose certificates have expired.
find_expired() {
  # @certificate_in@
  expired=''
  for file in /etc/kubernetes/pki/*.crt /etc/kubernetes/pki/etcd/*.crt /etc/kubernetes/*.conf; do
    case $file in */ca.crt | */front-proxy-ca.crt) continue ;; esac
    if [ ! -e "$file" ] || [ -z "$(certificate_in "$file")" ]; then continue; fi
    if ! certificate_in "$file" | openssl x509 -noout -checkend 0 > /dev/null; then expired="$expired $file"; fi
  done
}

sign_again() {
  # sign_again FILE: renews its certificate for a year, with the same key, names and key usages.
  sign_again() {
    local file=$1 ca=/etc/kubernetes/pki/ca new=/run/kvorum-certificate text names uses
    case $file in
      */front-proxy-client.crt) ca=/etc/kubernetes/pki/front-proxy-ca ;;
      */etcd/* | */apiserver-etcd-client.crt) ca=/etc/kubernetes/pki/etcd/ca ;;
    esac
    if [ ! -e "$ca.key" ]; then echo "$ca.key is not on this host: copy it from another master" >&2 && exit 1; fi
    mkdir -p "$new"
    certificate_in "$file" > "$new/old"
    case $file in *.conf) sed -n 's/.*client-key-data: //p' "$file" | base64 -d > "$new/key" ;; *) cat "${file%.crt}.key" > "$new/key" ;; esac
    text=$(openssl x509 -noout -text -in "$new/old")
    names=$(sed -n '/Subject Alternative Name/{n;s/IP Address:/IP:/g;s/ //g;p;}' <<< "$text")
    uses=$(sed -n '/Extended Key Usage/{n;s/TLS Web Server Authentication/serverAuth/;s/TLS Web Client Authentication/clientAuth/;s/ //g;p;}' <<< "$text")
    {
      printf 'keyUsage = critical, digitalSignature, keyEncipherment\nbasicConstraints = critical, CA:FALSE\nauthorityKeyIdentifier = keyid\n'
      if [ -n "$uses" ]; then echo "extendedKeyUsage = $uses"; fi
      if [ -n "$names" ]; then echo "subjectAltName = $names"; fi
    } > "$new/uses"
    openssl x509 -x509toreq -in "$new/old" -signkey "$new/key" -out "$new/request" 2> /dev/null
    openssl x509 -req -days 365 -in "$new/request" -extfile "$new/uses" -set_serial "0x$(openssl rand -hex 8)" \
      -CA "$ca.crt" -CAkey "$ca.key" -out "$new/certificate" 2> /dev/null
    # Fails if the CA has expired too, because clients would reject the new certificate.
    openssl verify -CAfile "$ca.crt" "$new/certificate"
    # The file keeps its owner and mode.
    case $file in
      *.conf) sed -i "s#client-certificate-data: .*#client-certificate-data: $(base64 -w 0 "$new/certificate")#" "$file" ;;
      *) cat "$new/certificate" > "$file" ;;
    esac
    rm -r "$new"
  }
}
