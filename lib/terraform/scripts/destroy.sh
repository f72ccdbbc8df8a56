# --- destroying the cluster

# Like user_resources, for the cluster's resources that have prevent_destroy.
protected_resources=@protected_resources@

# read_own_resources: sets `own` to the addresses of the cluster's resources in the state of the current stack.
read_own_resources() {
  local all
  own=''
  resources=$(read_state "$id") || fail "the state of $id cannot be read"
  [[ $resources = *[![:space:]]* ]] || return 0
  all=$(in_stack "$id" state list) || fail "the state of $id cannot be read"
  own=$(awk -v others=" $(list_addresses "$user_resources" | tr '\n' ' ')" '
    { resource = $0; sub(/\[.*/, "", resource) }
    !/^(data|module)\./ && !index(others, " " resource " ")' <<< "$all")
}

list_stack() {
  local own count
  read_own_resources
  list_saved_machines | awk -v own=" ${own//$'\n'/ } " '
    { name = $2; gsub(/-/, "_", name) }
    index(own, " @type@." name " ") { print $2 " (" $3 ")\tthe machine, and all data on its disks" }'
  count=$(grep -v '^@type@\.' <<< "$own" | grep -c .) || true
  case $count in
    0) ;;
    1) printf 'the stack %s\t%s\n' "$id" "$(grep -v '^@type@\.' <<< "$own")" ;;
    *) printf 'the stack %s\t%s resources\n' "$id" "$count" ;;
  esac
  list_addresses "$user_resources" | sed "s/.*/stay  &, which the program adds to the stack $id/"
}

list_cluster() {
  refresh_all
  in_each_stack list_stack "${stacks[@]}"
}

# lift_protection: an override must name only resources that the stack has.
lift_protection() {
  planned=yes
  list_addresses "$protected_resources" | awk -F . '
    { printf "%s{\"%s\": {\"%s\": {\"lifecycle\": {\"prevent_destroy\": false}}}}", NR == 1 ? "{\"resource\": [" : ", ", $1, $2 }
    END { print NR ? "]}" : "{}" }' > "$folder/$id/$override"
}

# plan_destruction: plans to destroy the cluster's resources in the current stack. Sets `own`, which is empty if there are none.
plan_destruction() {
  local has_changes changes resource targets=()
  read_own_resources
  [ -n "$own" ] || return 0
  if [ -n "$(list_addresses "$user_resources")$(in_stack "$id" state list | grep '^module\.')" ]; then
    while read -r resource; do targets+=("-target=$resource"); done <<< "$own"
  fi
  lift_protection
  plan_stack -destroy ${targets[@]+"${targets[@]}"} > /dev/null
  read_plan
  # Terraform also destroys whatever depends on a target.
  resource=$(list_changes "$DELETION" | cut -d '"' -f 1 | grep -v '^data\.' | grep -vxF "$own" | head -n 1) || true
  [ -z "$resource" ] || fail "$resource is not the cluster's, but depends on its resources in $id. Nothing was destroyed. Remove it from the program, and apply that first"
}

check_destruction() {
  local own
  plan_destruction
}

destroy_stack() {
  local own
  recover_stack
  plan_destruction
  if [ -z "$own" ]; then save_machines && return; fi
  echo "== $id"
  apply_plan
}

destroy_cluster() {
  local row reversed=()
  in_each_stack prepare_stack "${stacks[@]}"
  if [ -n "$user_resources" ]; then in_each_stack check_destruction "${stacks[@]}"; fi
  for row in "${stacks[@]}"; do reversed=("$row" ${reversed[@]+"${reversed[@]}"}); done
  in_each_stack destroy_stack "${reversed[@]}"
}
