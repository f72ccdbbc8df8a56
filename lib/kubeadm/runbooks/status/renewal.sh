# The automatic renewal leaves `postponed REASON` or `failed REASON` in this file until it succeeds.
ask_for_renewal() {
  if [ -s /var/lib/kvorum/renewal-status ]; then echo "renewal $(head -n 1 /var/lib/kvorum/renewal-status)"; fi
  if [ -e /var/lib/kvorum/renewal-unfinished.tar ]; then echo 'renewal-begun yes'; fi
  failing_units kvorum-{renew-certificates,approve-kubelets}.timer | sed -n 's/^kvorum-.*/timer-off &/p'
}

# A renewal that has not succeeded is a note: certificates that expire soon are a finding of their own.
check_renewal() {
  for host in $masters; do
    while read -r timer _; do
      found renewal-timer-off "$RANK_LATENT" problem "$host" '%s is off, so certificates are not renewed. Start it: %s' "$timer" "$(at "$host" "systemctl unmask $timer; systemctl enable --now $timer")"
    done < <(lines_of "$host" timer-off)
    renewal_state=${answers[$host renewal]-}
    # The file is up to an hour old, and the certificates may have been renewed in another way since.
    if [[ $renewal_state = postponed* && -z ${answers[$host renewal-begun]-} ]] && [ "${answers[$host days]:-0}" -gt 90 ]; then continue; fi
    case $renewal_state in
      postponed\ *) found renewal-postponed "$RANK_RISK" note "$host" 'the automatic certificate renewal is postponed: %s. It is retried every hour. To renew now, fix the cause and run %s' "${renewal_state#* }" "$(tagged_runbook renew-certificates)" ;;
      failed\ *) found renewal-failed "$RANK_RISK" note "$host" 'the automatic certificate renewal has failed: %s. Read %s, then run %s' "${renewal_state#* }" "$(at "$host" 'journalctl -u kvorum-renew-certificates -n 30')" "$(tagged_runbook renew-certificates)" ;;
    esac
  done
}
