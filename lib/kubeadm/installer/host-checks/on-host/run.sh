# A check is a function `examine_NAME`. It prints lines: `fail`, `warn` or `note` with its NAME and a message, or a fact for host-checks.sh.

# run_checks HAS_INSTALLER STATE ADDRESS CHECKS PEER...: runs those of the checks that the host's profile has, in parallel.
run_checks() {
  local is_installed_host=$1 host_state=$2 own_address=$3 wanted=" $4 " peers=("${@:5}")
  set +eo pipefail
  shopt -s nullglob
  start_checks | sort
}

start_checks() {
  local check
  for check in "${enabled_checks[@]}"; do
    if [[ $wanted = *" $check "* ]]; then "examine_${check//-/_}" & fi
  done
  wait
}

# report LEVEL MESSAGE...
report() { echo "$1 $check ${*:2}"; }

# report_problem MESSAGE...: only warns on a member, so that it can still be updated. The same applies to the old files of a host
# that a runbook has removed from the cluster, and that joins again.
report_problem() {
  if [[ $host_state = member || (-e /var/lib/kvorum/delivered/list && $check =~ ^(sysctl|leftovers)$) ]]; then
    report warn "$@"
  else
    report fail "$@"
  fi
}

# is_delivered PATH: whether the installer has written the file.
is_delivered() { grep -qsxF "$1" /var/lib/kvorum/{installed,changed}-files; }
