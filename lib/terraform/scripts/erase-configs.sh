# --- Ignition configs

is_node_ready() {
  [ "$(kube get nodes "$1" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}' 2> /dev/null)" = True ]
}

# wait_for_join HOST: until its node is Ready. It has read its config by then.
wait_for_join() {
  with_progress "the node $1 to be Ready" poll is_node_ready "$1" || fail "the node $1 was not Ready for $limit s, so its config is not erased. See BOOT.md"
}

# erase_configs: removes the user data from the machines of the current stack. The stacks ignore it, so no later apply restores it.
erase_configs() {
  local host names=() targets=() machines='' status=0 changes found
  for host in $hosts; do
    [ -z "$only" ] || [ "$only" = "$id" ] || [ "$only" = "$host" ] || continue
    names+=("$host") targets+=("-target=$machine_type.${host//-/_}") machines+="${machines:+, }\"${host//-/_}\": $without_config"
  done
  [ -n "$machines" ] || return 0
  if [ "$mode" = apply ]; then recover_stack; fi
  make_plan "$id" "${targets[@]}" > /dev/null || fail "$id differs from the program, or its plan failed. Run apply.sh first"
  echo "{\"resource\": {\"$machine_type\": {$machines}}}" > "$folder/$id/$override"
  make_plan "$id" "${targets[@]}" > /dev/null || status=$?
  case $status/$mode in
    0/*) echo "${names[*]}: no config in the metadata" ;;
    2/plan) echo "${names[*]}: a config would be erased" ;;
    2/apply)
      read_plan
      found=$(list_machines stops)$(list_machines destroys)
      [ -z "$found" ] || fail "the plan of $id does more than erase configs: it stops or destroys ${found% }"
      if [ "$address" != - ]; then
        wait_for "$address" "the config of ${names[*]} is erased only after it has joined"
      else
        same_cluster || fail 'kubectl is not connected to this cluster, so it cannot check that the workers have joined. Set KVORUM_KUBECTL'
        for host in "${names[@]}"; do wait_for_join "$host"; done
      fi
      apply_plan 1 > /dev/null
      echo "${names[*]}: config erased"
      ;;
    *) fail "the plan of $id failed" ;;
  esac
  clean_up
  planned=
}
