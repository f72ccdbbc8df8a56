# What status.sh asks and concludes about the updates of Flatcar and Fedora CoreOS.

ask_for_updates() {
  describe_updates() {
    local pending state checked
    if command -v update_engine_client > /dev/null; then
      if systemctl is-active --quiet locksmithd.service; then echo 'own-reboots yes'; fi
    elif ! command -v rpm-ostree > /dev/null; then
      return
    elif systemctl is-active --quiet zincati.service && ! grep -qsE '^enabled *= *false' /etc/zincati/config.d/*.toml; then
      echo 'own-reboots yes'
    else
      # Without Zincati, nothing on the host looks for releases. The machine ID is as old as the first boot.
      checked=$(stat -c %Y /var/lib/kvorum/update-fetched 2> /dev/null || stat -c %Y /etc/machine-id)
      echo "update-unchecked $((($(date +%s) - checked) / 86400))"
    fi
    # @pending@
    echo "update-pending $pending"
  }
  in_background describe_updates
}

# These are notes, so that they stop no other change.
check_updates() {
  rebooting='' unpatched='' unchecked=''
  for host in $masters $workers; do
    if grep -qsxF "$host" "$folder/@list@"; then continue; fi
    if [ -n "${answers[$host own-reboots]-}" ]; then rebooting+=", $host"; fi
    if [ "${answers[$host update-pending]-}" = yes ]; then
      unpatched+=", $host"
    elif [ "${answers[$host update-unchecked]:-0}" -gt 30 ]; then
      unchecked+=", $host"
    fi
  done
  if [ -n "$rebooting" ]; then
    found automatic-reboots-on "$RANK_RISK" note "${rebooting#, }" 'automatic reboots for updates are on, so several hosts can be down at once. Turn them off: %s' "$(tagged_runbook update-hosts)"
  fi
  if [ -n "$unpatched" ]; then
    found os-update-pending "$RANK_RISK" note "${unpatched#, }" 'an update of the operating system waits for a reboot. Install it: %s' "$(tagged_runbook update-hosts)"
  fi
  if [ -n "$unchecked" ]; then
    found os-update-overdue "$RANK_RISK" note "${unchecked#, }" 'nothing has checked for updates of the operating system for more than 30 days. Install them: %s' "$(tagged_runbook update-hosts)"
  fi
}
