# How a script finds the hosts of its cluster.

# The program knows their addresses.
fixed() {
  masters='@masters@'
  addresses='@addresses@'
  backups=$HOME/.kvorum/backups/$local_name
  address_of() {
    # A new machine may have another address.
    if [ -n "${hosts_move-}" ] && moved_address_of "$1"; then return; fi
    if [ "$1" = "${dead-}" ] && [ -n "${new_address-}" ]; then echo "$new_address" && return; fi
    case $1 in
      # @hosts@
      *) return 1 ;;
    esac
  }
}

# Only the API has the addresses, and they change during a runbook. The last result is cached in a file, because the API is down
# when most masters are lost.
asked() {
  backups=$HOME/.kvorum/backups/$local_name
  masters='@masters@'
  kept=$HOME/.kvorum/addresses/$local_name
  known='' addresses='' api=''
  if is_known "$kept"; then known=$(sed '1{/^format /d;}' "$kept" 2> /dev/null || true); fi
  address_of() { awk -v name="$1" '$1 == name { print $2; found = 1; exit } END { exit !found }' <<< "$known"; }
  # find_masters: refreshes the addresses from the API. After a failure, it does not try again for a minute.
  find_masters() {
    local now
    if [ -z "$(find "${work:-$kept}/silent" -mmin -1 2> /dev/null)" ]; then
      if now=$(kube get nodes -o 'jsonpath={range .items[*]}{.metadata.name} {.status.addresses[?(@.type=="InternalIP")].address}{"\n"}{end}'); then
        api=yes known=$(awk -v names=" @all@ " 'index(names, " " $1 " ")' <<< "$now")
        keep_addresses 2> /dev/null || true
      elif [ -n "${work-}" ]; then
        touch "$work/silent"
      fi
    fi
    addresses=$(for host in @all@; do address_of "$host" || true; done | tr '\n' ' ')
    # @coming@
  }
  keep_addresses() {
    local text="format @format@"$'\n'"$known"
    if [ -z "$known" ] || [ -n "${kubectl_identity-}" ] || ! is_known "$kept" || [ "$text" = "$(cat "$kept")" ]; then return; fi
    claim_if_free
    mkdir -p "${kept%/*}" && echo "$text" > "$kept.$BASHPID" && mv "$kept.$BASHPID" "$kept"
  }
}
coming() {
    coming=$(for host in @names@; do address_of "$host" || true; done | tr '\n' ' ')
}
ask() {
  find_masters
  if [ -z "$api" ]; then echo "kubectl does not answer${known:+. Using the last known master addresses: $kept}" >&2; fi
}

# Handles --address. These addresses are used only while the API is down.
give_address() {
  give_address() {
    if [[ ! $1 =~ ^([a-z0-9.-]+)=([0-9]{1,3}(\.[0-9]{1,3}){3})$ ]]; then refuse "--address: $1 is not NAME=IP"; fi
    case " $masters " in *" ${BASH_REMATCH[1]} "*) ;; *) refuse "--address: ${BASH_REMATCH[1]} is not one of $masters" ;; esac
    if [ -z "$api" ]; then known="${BASH_REMATCH[1]} ${BASH_REMATCH[2]}"$'\n'$known; fi
  }
}

# Exits if the addresses of the masters are unknown.
demand_addresses() {
  if [ -z "$api" ]; then touch "$work/silent" && find_masters; fi
  if [ -z "${addresses// /}" ]; then
    if [ -n "$api" ]; then refuse "kubectl finds none of $masters. Switch to the right context"; fi
    refuse "the addresses of the masters are unknown. Pass --address NAME=IP, once for each"
  fi
}

ssh_settings() {
  # --- hosts

  # The limit is short, because a runbook checks a lost host many times.
  connect_seconds=5
  read_logins "$(dirname "$0")"@cluster_folder@
  # @find_routes@
}

# Otherwise each of the checks that run in parallel would look for the routes.
find_routes() {
  if [ -n "$has_routes" ]; then find_login "${addresses%% *}"; fi
}

# Runs a command on a host.
remote() {
  # remote HOST COMMAND: runs the command as root. It must not contain single quotes.
  remote() {
    login_name=$1 run_ssh "$(address_of "$1")" "if [ \"\$(id -u)\" = 0 ]; then $2; else sudo -n sh -c '$2'; fi"
  }
}

# Verifies the hostname first, because another machine may have the address by now. status.sh looks for the marker `wrong-host:`.
remote_by_name() {
  # remote HOST COMMAND: runs the command as root, if the host still has that name. It must not contain single quotes.
  remote() {
    local login_name=$1 command
    set -- "$(address_of "$1")" "$2"
    command="name=\$(@own_name@)
if [ \"\${name%%.*}\" != \"${login_name%%.*}\" ]; then echo \"wrong-host: $1 is \$name now\" >&2; exit 255; fi
$2"
    run_ssh "$1" "if [ \"\$(id -u)\" = 0 ]; then $command; else sudo -n sh -c '$command'; fi"
  }
}
