# --- the state

# One line for each resource that the user has added to a stack: the stack, and the resource's address.
user_resources=@user_resources@

# list_addresses LINES [ID]: the addresses among them that belong to a stack, by default the current one.
list_addresses() { awk -v id="${2:-$id}" '$1 == id { print $2 }' <<< "$1"; }

# split_resources ID: turns a state, or that in a plan, into a line for each resource: its type, its name, and its attributes.
# It skips the user's resources and modules. Labels are removed, because their keys could pass for attributes.
split_resources() {
  tr -d ' \n' | sed -e 's/"labels":{[^}]*}//g' -e 's/"module\.[^,]*","mode":"managed"/"mode":"module"/g' \
    -e 's/"mode":"\([a-z]*\)","type":"\([^"]*\)","name":"\([^"]*\)"/\
\1 \2 \3 /g' | awk -v others=" $(list_addresses "$user_resources" "$1" | tr '\n' ' ')" '
    $1 == "managed" && !index(others, " " $2 "." $3 " ") { print $2, $3, $4 }'
}

# read_state ID: prints its resources as they were at the last apply.
read_state() { in_stack "$1" state pull | split_resources "$1"; }

# has_machine ID: whether the stack's state has a machine. Exits if the state cannot be read.
has_machine() {
  local state
  # In a new checkout, the backend must be initialized first.
  if ! state=$(read_state "$1" 2> /dev/null); then
    init_stack "$1" || fail "$1 cannot be initialized, and it may have a master"
    state=$(read_state "$1") || fail "the state of $1 cannot be read, and it may have a master"
  fi
  grep -q '^@type@ ' <<< "$state"
}

# prepare_stack: initializes the current stack, and checks that its state is its own.
prepare_stack() {
  with_progress "$tf init" init_stack "$id" >&2 || fail "$id cannot be initialized"
  resources=$(read_state "$id") || fail "the state of $id cannot be read"
  require_own_state
  require_kept_state
  require_assumed_zones
  free_own_lock
  if [ -n "$(list_tainted)" ]; then tainted_stacks+=" $id"; fi
}

# has_run: the lock has an identity once the cluster has run.
has_run() { grep -qs '^identity ' "$here/runbooks/identity.txt"; }

# require_kept_state: with an empty state, Terraform would create a second cluster next to the running one. The first stack has the network.
require_kept_state() {
  [[ -z $resources && $mode = apply && $id = "${stacks[0]%% *}" ]] && has_run || return 0
  fail "the lock says that $cluster is running, but the state of $id is empty. Nothing was changed. Restore the state, or correct its" \
    "backend or \`terraformOutdir\`. If the cluster is gone, run: kvorum accept --forget $cluster"
}

# require_assumed_zones: without a lock, the program has the zones of a new cluster. Its state may be that of an older one.
require_assumed_zones() {
  local others
  [[ -e $here/@assumed_zones@ && $mode =~ ^(apply|plan|check|open-access)$ ]] || return 0
  others=$(grep '^@type@ ' <<< "$resources" | grep -o '"zone":"[^"]*"' | cut -d '"' -f 4 | grep -vxFf "$here/@assumed_zones@") || return 0
  fail "the state of $id has a machine in ${others%%$'\n'*}, but the program sets no zones, and the lock does not have $cluster." \
    "Nothing was changed. Set its zones in the program. If kvorum 0.5.0 or earlier has created it without any, they are: zones: @former_zones@"
}

# require_current_stacks: `cdktf synth` writes the stacks, but not this script.
require_current_stacks() {
  local id digest outdated=''
  [ -r "$here/@stack_list@" ] || fail "$here/@stack_list@ is missing: synthesize the program"
  while read -r id digest; do
    [[ $id = '#' || $(cat "$folder/$id/@stack_digest@" 2> /dev/null) = "$digest" ]] || outdated+=" $id"
  done < "$here/@stack_list@"
  [ -z "$outdated" ] || fail "these stacks in $folder differ from the program that wrote this script:$outdated." \
    'Run cdk8s synth or the program itself, so that it writes both'
}

# require_own_state: two projects may have the same key in one bucket. Terraform would then make the other cluster's resources match
# this program. An earlier program may have added resources of any name to a stack, so one of the cluster's is proof enough.
require_own_state() {
  local named example
  # The cloud has not told the folder of a resource whose creation was interrupted.
  named=$(sed -nE "s/\"folder_id\":null/\"folder_id\":\"$cloud_folder\"/; /^(@named_types@) /p" <<< "$resources")
  [ -n "$named" ] || return 0
  # With -q, the second grep would break the pipe of a large state.
  if grep -E "\"name\":\"($name_pattern)\"" <<< "$named" | grep -F "\"folder_id\":\"$cloud_folder${cloud_folder:+\"}" > /dev/null; then return; fi
  example=$(sed -n '1s/^\([^ ]*\) \([^ ]*\) .*"folder_id":"\([^"]*\)".*/\1.\2 in the folder \3/p' <<< "$named")
  fail "the state of $id belongs to another folder or cluster: it has $example, but the program has the cluster" \
    "$cluster${cloud_folder:+ in the folder $cloud_folder}. Nothing was changed. Give this program its own keys in \`backend\`, or correct its folder"
}

# refresh_stack: saves the machines of the current stack as the cloud has them now. It does not write the state, so it needs no lock.
refresh_stack() {
  resources=$(read_state "$id") || fail "the state of $id cannot be read"
  if grep -qE '^(@type@|@disk@) ' <<< "$resources"; then
    planned=yes
    in_stack "$id" plan -input=false -no-color -refresh-only -lock=false -out="$refresh_plan" > /dev/null || fail "$id cannot be refreshed"
    resources=$(read_prior_state "$refresh_plan") || fail "the plan of $id cannot be read"
    rm -f "$folder/$id/$refresh_plan"
  fi
  save_machines
}

# read_prior_state PLAN: prints the resources of the current stack as the plan has found them.
read_prior_state() {
  in_stack "$id" show -json "$1" | sed -n -e 's/"configuration":{"provider_config".*//' -e 's/.*"prior_state"://p' | split_resources "$id"
}

# save_planned_machines: every plan has refreshed the state.
save_planned_machines() {
  resources=$(read_prior_state "$plan") || fail "the plan of $id cannot be read"
  save_machines
}

refresh_all() {
  in_each_stack prepare_stack "${stacks[@]}"
  in_each_stack refresh_stack "${stacks[@]}"
}

# save_machines: replaces the lines of the current stack in machines.txt with those for `resources`.
save_machines() {
  local file=$here/machines.txt role=master
  [ "$address" != - ] || role=worker
  {
    echo '# KIND HOST ID ADDRESS PUBLIC_ADDRESS STATUS STACK. To update this file, run: apply.sh --refresh'
    {
      [ ! -e "$file" ] || awk -v id="$id" '!/^#/ && $NF != id' "$file"
      awk -v id="$id" -v role="$role" '
        function value(key) {
          return match($3, "\"" key "\":\"[^\"]+\"") ? substr($3, RSTART + length(key) + 4, RLENGTH - length(key) - 5) : "-"
        }
        $1 == "@type@" { gsub(/_/, "-", $2); print role, $2, value("id"), value("ip_address"), value("nat_ip_address"), value("status"), id }
        $1 "." $2 == "@api_balancer@" {
          $3 = substr($3, index($3, "\"listener\""))
          print "api - - -", value("address"), "-", id
        }' <<< "$resources"
    } | sort
  } > "$file.new" && mv "$file.new" "$file"
}

# list_saved_machines: the lines of the current stack in machines.txt.
list_saved_machines() { [ ! -e "$here/machines.txt" ] || awk -v id="$id" '$NF == id && $1 != "api"' "$here/machines.txt"; }
list_public_addresses() { list_saved_machines | awk '$5 != "-" { print $2, $5 }'; }

# describe_stopped HOSTS: prints a line, after a line break, for each of these hosts whose machine is stopped, or has failed.
describe_stopped() {
  [ ! -e "$here/machines.txt" ] || awk -v hosts=" $1 " '
    index(hosts, " " $2 " ") && $6 == "stopped" { printf "\nThe machine of %s is stopped. To start it, run: @start@ %s", $2, $3 }
    index(hosts, " " $2 " ") && $6 == "error" { printf "\nThe machine of %s has failed. To recreate it, run: apply.sh --replace %s", $2, $2 }
  ' "$here/machines.txt"
}

# reject_stopped HOSTS WHY
reject_stopped() {
  local stopped
  stopped=$(describe_stopped "$1")
  [ -z "$stopped" ] || fail "$2.$stopped"$'\nThen run this again.'
}
