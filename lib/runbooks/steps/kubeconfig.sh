# Defines has_expired.
has_expired() {
  # has_expired KUBECONFIG: whether its client certificate has expired. False if that cannot be checked.
  has_expired() {
    sed -n 's/.*client-certificate-data: //p' "$1" | head -n 1 | base64 -d > "$work/own.crt"
    [ -s "$work/own.crt" ] && command -v openssl > /dev/null && ! openssl x509 -noout -checkend 0 -in "$work/own.crt" > /dev/null
  }
}

# You have a valid kubeconfig
is_own_kubeconfig() {
  # @has_expired@
  new=$HOME/.kvorum/${local_name:-$cluster}.conf
  "${kubectl[@]}" config view --raw --flatten --minify > "$work/own.conf" || true
  if ! has_expired "$work/own.conf"; then echo yes && return; fi
  if [ -s "$new" ] && ! has_expired "$new"; then
    reached=yes
    "${kubectl[@]}" "--kubeconfig=$new" --request-timeout=5s get namespace kube-system > /dev/null || reached=''
    echo "yes: your kubeconfig has expired too. Run: export KUBECONFIG=$new$([ -n "$reached" ] || echo '. Warning: this machine does not reach the server named in that file')"
    echo "Your own kubeconfig has expired too. Until you replace it, run in each shell: export KUBECONFIG=$new" > "$work/at-the-end"
  else
    echo 'no: its certificate has expired'
  fi
}
do_own_kubeconfig() {
  mkdir -p "$HOME/.kvorum"
  fetch serving /etc/kubernetes/admin.conf "$work/admin.conf"
  master_address=$(on serving << 'HOST'
echo "$address"
HOST
  )
  # The server in admin.conf may be reachable only from nodes. The old kubeconfig may name an ingress, which ignores client certificates.
  old_server=$("${kubectl[@]}" config view --minify | sed -n 's/^ *server: //p' || true)
  for server in $old_server "https://$master_address:6443"; do
    sed "s#server: .*#server: $server#" "$work/admin.conf" > "$HOME/.kvorum/${local_name:-$cluster}.conf"
    if "${kubectl[@]}" "--kubeconfig=$HOME/.kvorum/${local_name:-$cluster}.conf" --request-timeout=5s get namespace kube-system; then break; fi
  done
}
