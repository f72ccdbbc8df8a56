# Defines has_ended.
has_ended() {
  # has_ended KUBECONFIG: where it cannot be told, it is good.
  has_ended() {
    sed -n 's/.*client-certificate-data: //p' "$1" | head -n 1 | base64 -d > "$work/own.crt"
    [ -s "$work/own.crt" ] && command -v openssl > /dev/null && ! openssl x509 -noout -checkend 0 -in "$work/own.crt" > /dev/null
  }
}

# You have a valid kubeconfig
is_own_kubeconfig() {
  # @has_ended@
  new=$HOME/.kvorum/$cluster.conf
  "${kubectl[@]}" config view --raw --flatten --minify > "$work/own.conf" || true
  if ! has_ended "$work/own.conf"; then echo yes && return; fi
  if [ -s "$new" ] && ! has_ended "$new"; then
    echo "yes: yours has ended with the others. Type: export KUBECONFIG=$new"
    echo "Your own kubeconfig has ended with the others. Until you have replaced it, type in each shell: export KUBECONFIG=$new" > "$work/at-the-end"
  else
    echo 'no: its certificate has ended'
  fi
}
do_own_kubeconfig() {
  mkdir -p "$HOME/.kvorum"
  fetch serving /etc/kubernetes/admin.conf "$HOME/.kvorum/$cluster.conf"
}
