# Functions that answer questions on a host. What cannot tell ends the shell before it answers.

opening() {
  set -euo pipefail
  shopt -s inherit_errexit
  export LC_ALL=C
  unset ETCDCTL_API
  # @environment@

  # answer COMMAND...: yes, when it succeeds.
  answer() {
    if "$@"; then echo yes; else echo no; fi
  }
  # @is_known@
  # newer_state: says so where a newer script has left its state: it may mean something else.
  newer_state() {
    if ! is_known /var/lib/kvorum/format; then echo "its /var/lib/kvorum has a newer format than this script supports. Use the runbooks of the newer kvorum"; fi
  }
}

use_own_curl() {
  if hash @curl@ 2> /dev/null; then curl() { @curl@ "$@"; }; fi
}

etcd() {
  # members: ID, state, name, peer URL, client URL, whether it only learns. Only a member in the majority tells.
  members() {
    local list
    etcdctl get kvorum > /dev/null
    list=$(etcdctl member list -w simple)
    if [ -z "$list" ]; then return 1; fi
    printf '%s\n' "$list"
  }
  # standing ADDRESS: absent, unstarted, learner or voter.
  standing() {
    local list
    list=$(members)
    awk -F ', ' -v url="https://$1:@peer_port@" '
      $4 == url { print ($2 != "started" ? "unstarted" : $6 == "true" ? "learner" : "voter"); found = 1 }
      END { if (!found) print "absent" }' <<< "$list"
  }
  # serves ADDRESS: whether the member there takes part in the majority.
  serves() {
    ETCDCTL_ENDPOINTS=https://$1:@client_port@ etcdctl get kvorum > /dev/null 2>&1
  }
  # in_order [ADDRESS...]: whether every member is known, votes and answers, but for those at the addresses. A member that does not answer is
  # stored in $silent_member, and $silent_hint is added to the reason.
  in_order() {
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
  # runs PATTERN: whether a process with such a command line runs. pgrep tells nothing from a mistake by 1.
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

# A host has the name of the plan in its cluster. The flag of etcd is read first: a member without a majority takes seconds to say that it does not
# know, and so does one that is stopped, while nobody can write. A new machine has no name yet.
stranger_in_etcd() {
  # stranger: says so where this host works for another cluster: etcd knows it by another name.
  stranger() {
    local own
    own=$(@name@ || true)
    if [ -z "$own" ] && runs_etcd; then
      own=$(etcdctl member list -w simple 2> /dev/null | awk -F ', ' -v url="https://$address:@peer_port@" '$4 == url { print $3 }' || true)
    fi
    own=${own%%$'\n'*}
    # @is_strange@
  }
}
name_of_pod() {
  cat /etc/kubernetes/{manifests,stopped}/etcd.yaml 2> /dev/null | sed -n 's/^ *- --name=\([A-Za-z0-9.-]*\)$/\1/p'
}
# A unit may name a container, too.
name_of_process() {
  tr '\0' '\n' < "/proc/$(pgrep -o -x etcd)/cmdline" 2> /dev/null | sed -n -e 's/^--name=//p' -e '/^--name$/{n;p;}'
}

# Names of hosts may have their domain, or not. Somebody whose hosts never had the names of the program must get on at night, too.
is_strange() {
    case " $own $(uname -n) " in
      *" ${host%%.*}"[.\ ]*) ;;
      *)
        if [ -n "$own" ] && [ "${KVORUM_NAMES-}" != differ ]; then
          echo "the host at this address is $own, which belongs to another cluster. Check your network and the planned addresses. If it is the right host, set KVORUM_NAMES=differ"
        fi
        ;;
    esac
}

# The same questions about masters that carry no etcd member: their API servers are asked. Nodes that are gone may have had an address, too.
masters() {
  # serves ADDRESS: whether the API server there is ready.
  serves() {
    curl --silent --fail --insecure --connect-timeout 2 --max-time 5 --output /dev/null "https://$1:6443/readyz"
  }
  # standing ADDRESS: of the host that the step is about. voter: a master that answers; unstarted: one that does not; absent: no master.
  standing() {
    local node
    # shellcheck disable=SC2154 # only steps call this function, and they send its_name
    node=$(kubectl get node "$its_name" --ignore-not-found -o 'jsonpath={.metadata.labels}')
    case $node in *node-role.kubernetes.io/control-plane*) ;; *) echo absent && return ;; esac
    if serves "$1"; then echo voter; else echo unstarted; fi
  }
  # in_order: whether every master answers, but for those that leave or are lost, and those without Pods. One that does not answer is
  # stored in $silent_api, and $silent_hint is added to the reason.
  in_order() {
    local list name place closed
    list=$(kubectl get nodes -l node-role.kubernetes.io/control-plane     -o 'jsonpath={range .items[*]}{.metadata.name} {.status.addresses[?(@.type=="InternalIP")].address} {.spec.unschedulable}{"\n"}{end}')
    while read -r name place closed; do
      case " ${avoid-} " in *" $name "*) continue ;; esac
      if [ "$closed" != true ] && ! serves "$place"; then silent_api=$name && echo "no: the API server of $name does not answer${silent_hint-}" && return; fi
    done <<< "$list"
    echo yes
  }
  # stranger: says so where this host works for another cluster: its API knows it by another name.
  stranger() {
    local own
    own=$(kubectl --request-timeout=5s get nodes \
      -o 'jsonpath={range .items[*]}{.metadata.name} {.status.addresses[?(@.type=="InternalIP")].address}{"\n"}{end}' 2> /dev/null |
      awk -v address="$address" '$2 == address { printf "%s ", $1 }' || true)
    # @is_strange@
  }
}
