# Sets the path at which dhctl's state is saved during a restore. Saving it needs a working API.
find_state() {
  dhctl_state=$backups/dhctl-$identity.yaml
  if [ -z "$api" ] && [ "$which_state" = new ] && ! compgen -G "$dhctl_state*" > /dev/null; then
    refuse "kubectl does not answer, so the current machines are unknown. Use --state old to take them from the snapshot"
  fi
}

# The dhctl state is saved in a file on your machine
is_keep_dhctl_state() {
  if [ "$which_state" = old ]; then echo yes && return; fi
  swapped=$(on "$survivor" << 'HOST'
answer test -e "$restored"
HOST
  )
  if [ "$swapped" = yes ]; then echo yes && return; fi
  if [ ! -e "$dhctl_state" ]; then echo no && return; fi
  # A file from an abandoned run may list old machines. Without an API, it cannot be refreshed.
  recent=$(find "$dhctl_state" -mmin -60)
  if [ -n "$recent" ] || [ -z "$api" ]; then echo yes; else echo "no: it is older than an hour"; fi
}
do_keep_dhctl_state() {
  {
    kube -n kube-system get secret d8-provider-cluster-configuration --ignore-not-found -o yaml
    echo ---
    kube -n d8-system get secret d8-cluster-terraform-state -o yaml
    echo ---
    kube -n d8-system get secrets -l node.deckhouse.io/terraform-state -o yaml
  } | sed -E '/^ +(resourceVersion|uid|creationTimestamp): /d' > "$dhctl_state.part"
  mv "$dhctl_state.part" "$dhctl_state"
}

# The dhctl state lists the current machines
is_put_dhctl_state_back() {
  # With --state old, ignore a file from an earlier run.
  if [ "$which_state" = old ]; then echo yes && return; fi
  if [ -e "$dhctl_state" ]; then echo no && return; fi
  if [ -e "$dhctl_state.done" ]; then echo yes && return; fi
  is_finished=$(on "$survivor" << 'HOST'
answer test -e "$restored/over"
HOST
  )
  if [ "$is_finished" = yes ]; then echo yes && return; fi
  echo "$dhctl_state is on the machine where this runbook was started" >&2
  return 1
}
do_put_dhctl_state_back() {
  # From 1.66 on, only Deckhouse's service account may change its objects.
  kube apply --server-side --force-conflicts --filename=- \
    --as=system:serviceaccount:d8-system:deckhouse --as-group=system:masters < "$dhctl_state"
  mv "$dhctl_state" "$dhctl_state.done"
}
