# --- workers that do not answer

skipped=()

# Moves them from `selected` to `skipped`, after `inspect_hosts`. A new cluster needs every host, and so does a run that names its hosts.
skip_silent_workers() {
  local host answering=()
  if $names_hosts || $may_create || [ -z "$control" ]; then return; fi
  for host in "${selected[@]}"; do
    if ! is_master "$host" && is_silent inspect "$host"; then
      skipped+=("$host")
      add_warnings "$host" <<< "it does not answer, so it is skipped: $(last_line inspect "$host")"
    else
      answering+=("$host")
    fi
  done
  selected=("${answering[@]}")
  # `kvorum apply` keeps their changes in the plan.
  [ -z "${KVORUM_RUN_FOLDER-}" ] || printf '%s\n' "${skipped[@]}" > "$KVORUM_RUN_FOLDER/skipped-hosts"
}

# Without `kvorum apply`, only the exit code can keep a pipeline from accepting a change that some hosts lack.
fail_if_skipped() {
  [[ ${#skipped[@]} = 0 || -n ${KVORUM_RUN_FOLDER-} ]] ||
    fail "These workers do not answer, and were skipped: ${skipped[*]}. Run the same command again once they are back."
}
