# Used by record.sh on a host, and by the runbooks that read its record.
describe_files() {
  # describe_files: prints `DIGEST MODE PATH` for each existing file that standard input names. A large file has its size in place of a digest.
  describe_files() {
    local paths
    mapfile -t paths
    if [ "${#paths[@]}" = 0 ]; then return; fi
    {
      find -L "${paths[@]}" -maxdepth 0 -type f -size -1025k -exec sha256sum {} + || true
      find -L "${paths[@]}" -maxdepth 0 -type f -printf 'size:%s %m %p\n' || true
    } 2> /dev/null | awk '
      !/^size:/ { digest[substr($0, 67)] = $1; next }
      { path = substr($0, length($1 $2) + 3); print (path in digest ? digest[path] : $1), $2, path }'
  }
  services=(containerd crio kubelet haproxy keepalived)
  # list_overrides: the files that change a service merely by existing.
  list_overrides() {
    local service file
    for service in "${services[@]}"; do
      for file in /etc/systemd/system{,.control}/"$service".service{,.d/*.conf}; do
        if [ -f "$file" ]; then echo "$file"; fi
      done
    done
    for file in /etc/{default,sysconfig}/kubelet; do
      if grep -qsE '^KUBELET_[A-Z_]*=.*-' "$file"; then echo "$file"; fi
    done
  }
}
