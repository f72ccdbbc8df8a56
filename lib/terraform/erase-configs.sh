is_node_ready() {
  [ "$("${kubectl[@]}" --request-timeout=15s get nodes "$1" \
    -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}' 2> /dev/null 9>&-)" = True ]
}

# wait_for_join HOST: until its node is Ready. It has read its config by then.
wait_for_join() {
  with_progress "the node $1 to be Ready" poll is_node_ready "$1" || fail "the node $1 was not Ready for $limit s, so its config is not erased. See BOOT.md"
}

# erase_configs ID ADDRESS HOST...: removes the user data from machines. The stacks ignore it, so no later apply restores it.
erase_configs() {
  local id=$1 address=$2 host hosts=() targets=() machines='' status=0 found
  for host in "${@:3}"; do
    [ -z "$only" ] || [ "$only" = "$id" ] || [ "$only" = "$host" ] || continue
    hosts+=("$host") targets+=("-target=$machine_type.${host//-/_}") machines+="${machines:+, }\"${host//-/_}\": $without_config"
  done
  [ -n "$machines" ] || return 0
  with_progress "$tf init" init_stack "$id"
  make_plan "$id" "${targets[@]}" > /dev/null || fail "$id differs from the program, or its plan failed. Run apply.sh first"
  echo "{\"resource\": {\"$machine_type\": {$machines}}}" > "$folder/$id/$override"
  make_plan "$id" "${targets[@]}" > /dev/null || status=$?
  case $status/$mode in
    0/*) echo "${hosts[*]}: no config in the metadata" ;;
    2/plan) echo "${hosts[*]}: a config would be erased" ;;
    2/apply)
      found=$(machines "$id") || fail "the plan of $id cannot be read"
      [ -z "$found" ] || fail "the plan of $id does more than erase configs: it $found"
      if [ "$address" != - ]; then
        wait_for "$address" "the config of ${hosts[*]} is erased only after it has joined"
      else
        same_cluster || fail 'kubectl is not connected to this cluster, so it cannot check that the workers have joined. Set KVORUM_KUBECTL'
        for host in "${hosts[@]}"; do wait_for_join "$host"; done
      fi
      apply_plan "$id" 1 > /dev/null
      echo "${hosts[*]}: config erased"
      ;;
    *) fail "the plan of $id failed" ;;
  esac
  clean_up
  planned=
}
