#!/bin/bash
# The updaters of Flatcar and Fedora CoreOS on a stub host, by the name under which this file is called. Releases are numbers.
# Files of the host: `published`, `staged` for the next boot, and one for each fault.
cd "$DISK" || exit
booted=$(sed -n 's/^VERSION=//p' etc/os-release)
marker=run/ostree/staged-deployment

offered() {
  if [ "$booted" -lt "$(cat intermediate 2> /dev/null || echo 0)" ]; then cat intermediate; else cat published; fi
}

check_flatcar() {
  [ ! -e run/waits ] || return 0
  [ ! -e unreachable ] || return 0
  date +%s > run/checked
  if [ -e run/was-reset ] && [[ -e offers-none || -e offers-none-once ]]; then rm -f offers-none-once && return; fi
  [ "$(offered)" != "$booted" ] || return 0
  if [ -e download-fails ]; then echo 'Error event sent.' > journal-update-engine && return; fi
  offered > staged
  touch run/waits
}

case "${0##*/} $*" in
  'update_engine_client -status')
    echo "LAST_CHECKED_TIME=$(cat run/checked 2> /dev/null || echo 0)"
    if [ -e run/waits ]; then printf 'CURRENT_OP=UPDATE_STATUS_UPDATED_NEED_REBOOT\nNEW_VERSION=%s\n' "$(< staged)"; else echo CURRENT_OP=UPDATE_STATUS_IDLE; fi
    ;;
  # The partition with the download stays the one that boots next.
  'update_engine_client -reset_status') rm -f run/waits && touch run/was-reset ;;
  'update_engine_client -update') check_flatcar ;;
  'rpm-ostree upgrade --bypass-driver')
    if [ -e unreachable ]; then echo 'error: pinging the registry' >&2 && exit 1; fi
    if [ "$(offered)" = "$(cat staged 2> /dev/null || echo "$booted")" ]; then exit; fi
    offered > staged && mkdir -p run/ostree && touch $marker && rm -f run/locked
    ;;
  'ostree admin lock-finalization --unlock') [ -e $marker ] && rm -f run/locked ;;
  'systemctl is-active --quiet '*) [ -e "run/$3" ] ;;
  'systemctl stop '*) rm "run/$2" ;;
  'systemctl start '*) touch "run/$2" ;;
  'systemd-run '*' systemctl reboot')
    # A running Zincati may have staged the release again.
    if [[ -e staged && ! -e run/locked && ! -e run/zincati.service && ! -e does-not-boot ]]; then echo "VERSION=$(< staged)" > etc/os-release; fi
    rm -rf staged run/*
    echo reboot >> "$LAB/changes"
    ;;
  *) unknown_command "$@" ;;
esac
