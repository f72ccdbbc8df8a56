# Functions for checks on a host. If a result cannot be determined, the shell exits without printing one.

opening() {
  set -euo pipefail
  shopt -s inherit_errexit
  export LC_ALL=C
  unset ETCDCTL_API
  # @environment@

  # @general@
  # newer_state: prints a message if a newer script has left state that this one could misread.
  newer_state() {
    if ! is_known /var/lib/kvorum/format; then echo "its /var/lib/kvorum has a newer format than this script supports. Use the runbooks of the newer kvorum"; fi
  }
}

# answer COMMAND...: prints yes if it succeeds, and no otherwise.
answer() {
  if "$@"; then echo yes; else echo no; fi
}

use_own_curl() {
  if hash @curl@ 2> /dev/null; then curl() { @curl@ "$@"; }; fi
}

etcd() {
  # members: prints each member's ID, state, name, peer URL, client URL and learner flag. Fails without a quorum.
  members() {
    local list
    etcdctl get kvorum > /dev/null
    list=$(etcdctl member list -w simple)
    if [ -z "$list" ]; then return 1; fi
    printf '%s\n' "$list"
  }
  # member_state ADDRESS: absent, unstarted, learner or voter.
  member_state() {
    local list
    list=$(members)
    awk -F ', ' -v url="https://$1:@peer_port@" '
      $4 == url { print ($2 != "started" ? "unstarted" : $6 == "true" ? "learner" : "voter"); found = 1 }
      END { if (!found) print "absent" }' <<< "$list"
  }
  # serves ADDRESS: whether the member there is part of the quorum.
  serves() {
    ETCDCTL_ENDPOINTS=https://$1:@client_port@ etcdctl get kvorum > /dev/null 2>&1
  }
  # verify_members [ADDRESS...]: checks that all members, except those at the addresses, are planned, vote and respond. An unresponsive one is
  # stored in $silent_member, and $silent_hint is added to the reason.
  # shellcheck disable=SC2120 # the addresses are optional
  verify_members() {
    local list state name peer other
    list=$(members)
    while IFS=, read -r _ state name peer _ learner; do
      other=${peer# https://}
      other=${other%:*}
      case " $* " in *" $other "*) continue ;; esac
      case " $addresses " in
        *" $other "*) ;;
        *) echo "no: etcd has a member that the plan does not know, ${name# } at $other" && return ;;
      esac
      if [ "$state" != ' started' ]; then echo "no: the member at $other was added and never started" && return; fi
      if [ "$learner" != ' false' ]; then echo "no: the member at $other does not vote yet" && return; fi
      if ! serves "$other"; then silent_member=$other && echo "no: the member at $other does not answer${silent_hint-}" && return; fi
    done <<< "$list"
    echo yes
  }
  # leads: whether the member of this host is the leader.
  leads() {
    local status
    status=$(etcdctl endpoint status -w fields)
    [ "$(sed -n 's/^"MemberID" : //p' <<< "$status")" = "$(sed -n 's/^"Leader" : //p' <<< "$status")" ]
  }
  # runs PATTERN: whether a process matches. pgrep exits with 1 if none does, and with a higher code on errors.
  runs() {
    local status=0
    pgrep -f "$1" > /dev/null || status=$?
    if [ "$status" -gt 1 ]; then exit 2; fi
    return "$status"
  }
  # runs_etcd: whether this host's own member runs. A restored copy for reading does not count.
  runs_etcd() {
    runs '(^|/)etcd .*--data-dir=@data_dir@( |$)'
  }
}

# Compares the host's member name with the plan. It reads etcd's flag first, because a query takes seconds if the member is
# stopped or has no quorum. A new machine has no member name yet.
member_name_check() {
  # describe_wrong_host: prints a message if the host's etcd member has an unexpected name, and so belongs to another cluster.
  describe_wrong_host() {
    local own
    own=$(@name@ || true)
    if [ -z "$own" ] && runs_etcd; then
      own=$(etcdctl member list -w simple 2> /dev/null | awk -F ', ' -v url="https://$address:@peer_port@" '$4 == url { print $3 }' || true)
    fi
    own=${own%%$'\n'*}
    # @compare_names@
  }
}
name_of_pod() {
  cat /etc/kubernetes/{manifests,stopped}/etcd.yaml 2> /dev/null | sed -n 's/^ *- --name=\([A-Za-z0-9.-]*\)$/\1/p'
}
# Reads the process, because a --name in the unit may be that of a container.
name_of_process() {
  tr '\0' '\n' < "/proc/$(pgrep -o -x etcd)/cmdline" 2> /dev/null | sed -n -e 's/^--name=//p' -e '/^--name$/{n;p;}'
}

# Domains are ignored. KVORUM_NAMES=differ is for clusters whose hosts never had the names in the program.
compare_names() {
    case " $own $(uname -n) " in
      *" ${host%%.*}"[.\ ]*) ;;
      *)
        if [ -n "$own" ] && [ "${KVORUM_NAMES-}" != differ ]; then
          echo "the host at this address is $own, which belongs to another cluster. Check your network and the planned addresses. If it is the right host, set KVORUM_NAMES=differ"
        fi
        ;;
    esac
}

# The same checks for masters without etcd, based on their API servers. A stale Node may have the same address as a current one.
masters() {
  # serves ADDRESS: whether the API server there is ready.
  serves() {
    curl --silent --fail --insecure --connect-timeout 2 --max-time 5 --output /dev/null "https://$1:6443/readyz"
  }
  # member_state ADDRESS: for the step's host, prints voter (a master that responds), unstarted (one that does not) or absent.
  member_state() {
    local node
    node=$(kubectl get node "$its_name" --ignore-not-found -o 'jsonpath={.metadata.labels}')
    case $node in *node-role.kubernetes.io/control-plane*) ;; *) echo absent && return ;; esac
    if serves "$1"; then echo voter; else echo unstarted; fi
  }
  # verify_members: checks that all masters respond, except those that are leaving, lost or cordoned. An unresponsive one is
  # stored in $silent_api, and $silent_hint is added to the reason.
  verify_members() {
    local list name place closed
    list=$(kubectl get nodes -l node-role.kubernetes.io/control-plane     -o 'jsonpath={range .items[*]}{.metadata.name} {.status.addresses[?(@.type=="InternalIP")].address} {.spec.unschedulable}{"\n"}{end}')
    while read -r name place closed; do
      case " ${avoid-} " in *" $name "*) continue ;; esac
      if [ "$closed" != true ] && ! serves "$place"; then silent_api=$name && echo "no: the API server of $name does not answer${silent_hint-}" && return; fi
    done <<< "$list"
    echo yes
  }
  # describe_wrong_host: prints a message if the host's Node has an unexpected name, and so belongs to another cluster.
  describe_wrong_host() {
    local own
    own=$(kubectl --request-timeout=5s get nodes \
      -o 'jsonpath={range .items[*]}{.metadata.name} {.status.addresses[?(@.type=="InternalIP")].address}{"\n"}{end}' 2> /dev/null |
      awk -v address="$address" '$2 == address { printf "%s ", $1 }' || true)
    # @compare_names@
  }
}
