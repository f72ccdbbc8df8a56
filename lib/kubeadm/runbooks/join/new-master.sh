# The host has no leftovers from a previous installation
is_clear_host() {
  left=$(on "$1" << 'HOST'
# @find_kept_data@
if [ -e @data_dir@/member ]; then echo "the host has etcd data" && return; fi
for file in @marks@; do
  if [ -e "$file" ]; then echo "the host was previously a master" && return; fi
done
HOST
  )
  if [ -z "$left" ]; then echo yes && return; fi
  state=$(on serving << 'HOST'
member_state "$its_address"
HOST
  )
  if [ "$state" = absent ]; then echo "no: $left"; else echo yes; fi
}
do_clear_host() {
  on "$1" << 'HOST'
# @before_reset@
# The skipped phase would delete the etcd data, which may be the last copy.
if command -v kubeadm > /dev/null; then kubeadm reset --force --skip-phases=remove-etcd-member@cert_dir@; fi
# A Node that is registered again may get another Pod subnet.
if grep -rqsE '"type": *"flannel"' /etc/cni/net.d; then
  # @forget_pod_subnet@
fi
# @after_reset@
# @set_kept_data_aside@
mkdir -p @data_dir@-old
if [ -e @data_dir@/member ]; then mv @data_dir@/member "@data_dir@-old/$(date +%s)"; fi
rm -rf /etc/kubernetes/stopped /var/lib/kvorum/member /var/lib/kvorum/begun-*
# Hosts that join when they boot have their CAs here.
if [ -e /etc/kvorum/pki ]; then mkdir -p /etc/kubernetes/pki && cp -R /etc/kvorum/pki/. /etc/kubernetes/pki/; fi
HOST
}

report_kept_data() {
  if has_kept_data; then echo "its etcd disk has the data of an earlier machine" && return; fi
}
