# Runs on a master as root, with its requests on standard input. The lock lasts as long as the connection.
hold_master() {
  local request data creating ca mark=/var/lib/kvorum/creating restore_mark=/var/lib/kvorum/installing-for
  if ! take_lock /run/kvorum-apply.lock "$1"; then
    echo "kvorum busy $(cat /run/kvorum-apply.lock)"
    return
  fi
  # The timeout frees the lock when the operator's machine has gone without closing the connection.
  while read -r -t 300 request; do
    case $request in
      alive) continue ;;
      'creating '*) mkdir -p "${mark%/*}" && echo "${request#* }" > "$mark.new" && sync "$mark.new" && mv "$mark.new" "$mark" ;;
      record) echo "kvorum record $(cat "$mark" 2> /dev/null)" && continue ;;
      'identity '*)
        echo "kvorum identity $(cluster_identity=${request#* } host_identity < /dev/null)"
        continue
        ;;
      created) rm -f "$mark" ;;
      'installing '*) mkdir -p "${mark%/*}" && echo "${request#* }" > "$restore_mark" && sync "$restore_mark" ;;
      installed) rm -f "$restore_mark" ;;
      end) return ;;
    esac
    data=empty creating=no ca=none
    if [ -e /var/lib/etcd/member ] || [ -e /etc/kubernetes/admin.conf ]; then data=data; fi
    if [ "$data" = data ] && [ -e /var/lib/kvorum/begun-init ] && [ ! -e /var/lib/kvorum/member ]; then data=failed-init; fi
    if has_kept_data < /dev/null; then data=kept; fi
    # After a day, somebody may have finished the cluster by hand.
    if [ -n "$(find "$mark" -mmin -1440 2> /dev/null)" ]; then creating=yes; fi
    if [ -s /etc/kubernetes/pki/ca.crt ]; then ca=$(tr -d '[:space:]' < /etc/kubernetes/pki/ca.crt); fi
    echo "kvorum held $data $creating $ca $(cat "$restore_mark" 2> /dev/null)"
  done
}
