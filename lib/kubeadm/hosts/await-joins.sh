#!/bin/sh
# Renews the bootstrap token while a planned host has not joined. Then it stops its own timer, so the token expires within a day.
set -eu
nodes=$(@kubectl@ --kubeconfig=/etc/kubernetes/admin.conf get nodes --output 'jsonpath={.items[*].metadata.name}')
# shellcheck disable=SC2043 # the library puts in the list
for host in @hosts@; do
  case " $nodes " in
    *" $host "*) ;;
    *) exec systemctl start --no-block kvorum-token.service ;;
  esac
done
systemctl disable --now kvorum-await-joins.timer
