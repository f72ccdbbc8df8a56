# --- Terraform

plan=kvorum.tfplan
refresh_plan=kvorum-refresh.tfplan
override=kvorum_override.tf.json
provider_lock=.terraform.lock.hcl

# clean_up: removes plans, which contain keys, and overrides, which allow destroying a machine.
clean_up() {
  local row
  for row in "${stacks[@]}"; do rm -f "$folder/${row%% *}/"{"$plan","$refresh_plan","$override","$lookup_file"}; done
}

# lock_stacks: two runs could take two masters down. Terraform inherits the locked descriptor, so even if this script is killed,
# the lock lasts until Terraform has exited.
lock_stacks() {
  local lock id pid machine what status=0
  read -r id _ <<< "${stacks[0]}"
  lock=$folder/$id/kvorum-apply.lock
  command -v flock > /dev/null || command -v perl > /dev/null || fail 'flock is missing: install it. It prevents concurrent runs'
  take_lock "$lock" "$$ $(uname -n) apply.sh $words" || status=$?
  [ "$status" != 2 ] || fail "$lock cannot be written. It is needed to prevent concurrent runs"
  if [ "$status" = 0 ]; then
    # A killed run may have left its files.
    clean_up
    return
  fi
  # A run that has just taken the lock may not have written its name yet.
  sleep 0.2
  read -r pid machine what < "$lock" || true
  if [ "$machine" = "$(uname -n)" ] && ! kill -0 "$pid" 2> /dev/null; then
    fail "the run $what was killed, but a process that it started is still running. Wait until it exits (fuser -v $lock shows it)"
  fi
  fail "another run is in progress: $what, process $pid on $machine. Wait until it finishes"
}

# in_stack ID ARGUMENT...: runs Terraform in the folder of a stack.
in_stack() {
  local id=$1
  shift
  # Since 1.11.2, Terraform sends checksums despite this setting. A storage that is only compatible with S3 may reject them.
  if grep -qs '"skip_s3_checksum": true' "$folder/$id/cdk.tf.json"; then
    local -x AWS_REQUEST_CHECKSUM_CALCULATION=when_required AWS_RESPONSE_CHECKSUM_VALIDATION=when_required
  fi
  "$tf" -chdir="$folder/$id" "$@"
}

# init_stack ID: git ignores the stacks, so their provider lock file is kept in the project's folder. The newer copy wins: that of
# a colleague's commit, or that of the operator's own `terraform init -upgrade` in a stack.
init_stack() {
  local own=$folder/$1/$provider_lock kept=$project$provider_lock options=()
  if [[ -z ${KVORUM_STACKS-} && $kept -nt $own ]]; then cp -p "$kept" "$own"; fi
  if changes_state_lock "$1"; then options=(-reconfigure); fi
  in_stack "$1" init -input=false -no-color ${options[@]+"${options[@]}"} > /dev/null || return 1
  if [[ -z ${KVORUM_STACKS-} && $own -nt $kept ]] && ! cmp -s "$own" "$kept" && has_all_providers "$own" "$kept"; then
    cp -p "$own" "$kept" && chmod 644 "$kept"
    echo "Commit $(cd "$project" && pwd)/$provider_lock: it pins the version of the provider." >&2
  fi
}

# changes_state_lock ID: whether the stack's state stays where it is, and gets or loses its lock. Terraform would ask to migrate it.
changes_state_lock() {
  local used=$folder/$1/.terraform/terraform.tfstate wanted=$folder/$1/cdk.tf.json line
  [[ -e $used && $(grep -c '"use_lockfile": true' "$used") != "$(grep -c '"use_lockfile": true' "$wanted")" ]] || return 1
  grep -q '"type": "s3"' "$used" || return 1
  while read -r line; do grep -qF "${line%,}" "$wanted" || return 1; done < <(grep -E '^ *"(bucket|key|s3)": "' "$used")
}

# has_all_providers FILE OTHER_FILE: Terraform removes the providers that one stack does not use, but another one may.
has_all_providers() { [ ! -e "$2" ] || ! grep '^provider ' "$2" | grep -qvxFf "$1"; }

# make_plan ID OPTION...: returns 0 if there is nothing to do, and 2 if there are changes.
make_plan() {
  local id=$1
  shift
  planned=yes
  in_locked_stack "$id" plan -input=false -no-color -detailed-exitcode -out="$plan" "$@"
}

# plan_stack OPTION...: plans the current stack, and sets has_changes.
plan_stack() {
  local status=0
  make_plan "$id" "$@" || status=$?
  if [[ $status != [02] ]]; then
    require_other_stacks all
    fail "the plan of $id failed"
  fi
  has_changes=''
  if [ "$status" = 2 ]; then has_changes=yes; fi
}

# apply_plan [PARALLELISM]: applies the plan of the current stack. The provider stops a machine before it asks for the change, and
# leaves it stopped if the cloud rejects that.
# shellcheck disable=SC2120 # callers in other files pass it
apply_plan() {
  local status=0 before
  before=$(list_public_addresses)
  note_creations
  in_locked_stack "$id" apply -input=false -no-color -parallelism="${1:-10}" "$plan" || status=$?
  rm -f "$folder/$id/$plan"
  if [ "$status" != 0 ]; then
    (refresh_stack) || true
    fail "the cloud has not applied $id: see the error above. Nothing after it was changed.$(describe_stopped "$hosts")"
  fi
  rm -f "$folder/$id/$unfinished"
  resources=$(read_state "$id") || fail "the state of $id cannot be read"
  save_machines
  if [[ -n $before && $(list_public_addresses) != "$before" && $address != - && -z $replace$erase && $mode = apply ]]; then
    in_locked_stack "$id" apply -input=false -no-color -refresh-only -auto-approve > /dev/null || true
    echo 'The outputs above are from before the restart.'
    list_public_addresses | sed 's/ / now has the public address /'
  fi
}

# resource_changes: prints the planned changes of the current stack, one per line. It skips the drift before them, which lists
# resources that were deleted outside of Terraform. Fails if the plan is not a JSON object.
resource_changes() {
  in_stack "$id" show -json "$plan" | grep '^{.*}$' | sed -n 's/.*"resource_changes":\[//p' | sed 's/{"address":"/\
/g'
}

# read_plan: sets `changes`.
read_plan() {
  # A plan that cannot be read may destroy anything.
  changes=$(resource_changes) || fail "the plan of $id cannot be read"
}

# list_changes ACTIONS [TYPE]: prints the resources in `changes` with actions that match the pattern. Fails if there are none.
list_changes() { grep -E "^${2:+$2\\.}.*\"change\":\\{\"actions\":\\[($1)" <<< "$changes"; }
plans() { list_changes "$@" > /dev/null; }
DELETION='"delete"|"create","delete"'

# list_machines stops|destroys: prints the hosts whose machines `changes` stops, or destroys.
list_machines() {
  awk -v type='@type@.' -v wanted="$1" '
    index($0, type) != 1 { next }
    {
      name = substr($0, length(type) + 1)
      name = substr(name, 1, index(name, "\"") - 1)
      gsub(/_/, "-", name)
      actions = substr($0, index($0, "\"change\":{\"actions\":[") + 21)
      actions = substr(actions, 1, index(actions, "]"))
      if (wanted == "destroys" && index(actions, "\"delete\"")) printf "%s ", name
      if (wanted != "stops" || actions != "\"update\"]") next
      values = @switched@
      while (match($0, /@stops@/)) {
        value = NR substr($0, RSTART, RLENGTH)
        if (!(value in seen)) values++
        seen[value] = 1
        $0 = substr($0, RSTART + RLENGTH)
      }
      if (values > @stop_count@) printf "%s ", name
    }' <<< "$changes"
}

# poll COMMAND...: repeats the command until it succeeds. Fails when the time limit is reached.
poll() {
  local end=$((SECONDS + limit))
  until "$@"; do
    [ "$SECONDS" -lt "$end" ] || return 1
    sleep 2
  done
}

# require_other_stacks all|independent: Terraform would only say that it cannot find a remote state.
require_other_stacks() {
  local other state missing=''
  for other in ${required_stacks[@]+"${required_stacks[@]}"}; do
    # A stack that reads one of the cluster's cannot be applied before it, and neither can those after it.
    if [ "$1" = independent ] && grep -qsF "\"cross-stack-reference-input-${stacks[0]%% *}\"" "$folder/$other/cdk.tf.json"; then break; fi
    # Its backend may need credentials that only its own pipeline has.
    state=$(in_stack "$other" state pull 2> /dev/null) ||
      state=$(in_stack "$other" init -input=false -no-color &> /dev/null && in_stack "$other" state pull 2> /dev/null) || continue
    if [[ $state != *'"cross-stack-output-'* && $state != *'"mode"'* ]]; then
      missing+=$'\n'"  $(quote_words "$tf" "-chdir=$(cd "$folder" && pwd)/$other" apply)"
    fi
  done
  [ -z "$missing" ] || fail "the cluster depends on other stacks of the program. Apply them first:$missing"
}

# open_access: applies the security rules of the current stack, and nothing else.
open_access() {
  local targets
  prepare_stack
  recover_stack
  plan_stack > /dev/null
  read_plan
  read -ra targets <<< "$(list_changes '"(create|update|delete)"' @rule@ | sed 's/^\([^"]*\)".*/-target=\1/' | tr '\n' ' ')"
  if [ ${#targets[@]} = 0 ]; then echo 'The security rules match the program.' && return; fi
  plan_stack "${targets[@]}"
  apply_plan
}
