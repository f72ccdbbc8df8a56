# Sets left_out to the hosts that the options do not select.
select_hosts() {
  # An empty variable in a pipeline must not select all hosts.
  case $typed in *" ''"*) refuse 'an option has an empty value' ;; esac
  # shellcheck disable=SC2190 # the placeholder becomes entries with an index
  declare -A hosts_of_group=(@groups@)
  wanted=" ${only_hosts//,/ } " selected_hosts=''
  for one in ${groups//,/ }; do wanted+="${hosts_of_group[$one]} "; done
  for one in @hosts@; do
    if [[ ,$skip_hosts, = *",$one,"* || (-n $only_hosts$groups && $wanted != *" $one "*) ]]; then
      left_out+=" $one"
    else
      selected_hosts+=" $one"
    fi
  done
  if [ -z "$selected_hosts" ]; then refuse 'the options select no host'; fi
  if [ -n "$left_out" ]; then tell 'These hosts are skipped, because they are not selected:%s' "$left_out"; fi
}

warn_of_downtime() {
  if ! is_left_out "$masters"; then
    tell 'warning: %s is the only master. While it reboots, the API is down, and no Pod is started or moved.' "$masters"
  fi
}

warn_of_empty_dirs() {
  # shellcheck disable=SC2016 # Go templates have variables of their own
  template='{{range .items}}{{$pod := .}}{{range .spec.volumes}}{{range $type, $_ := .}}{{if eq $type "emptyDir"}}'
  # shellcheck disable=SC2016 # Go templates have variables of their own
  template+='{{$pod.spec.nodeName}} {{$pod.metadata.namespace}}/{{$pod.metadata.name}} {{range $pod.metadata.ownerReferences}}{{.kind}}{{end}}{{"\n"}}'
  template+='{{end}}{{end}}{{end}}{{end}}'
  if pods=$(kube get pods --all-namespaces --field-selector=status.phase=Running -o "go-template=$template"); then
    pods=$(awk -v nodes="$selected_hosts " '
      $3 != "DaemonSet" && $3 != "Node" && index(nodes, " " $1 " ") && !seen[$2]++ { if (++count <= 10) printf " %s", $2 }
      END { if (count > 10) printf " (+%d)", count - 10 }' <<< "$pods")
    if [ -n "$pods" ]; then tell 'warning: a drain deletes the emptyDir data of these Pods:%s' "$pods"; fi
  else
    tell 'warning: a drain deletes the emptyDir data of Pods, and they could not be listed'
  fi
}

# Ends a check with yes for a host that has nothing to install, and needs no reboot.
unless_current() {
  pending=$(on "$1" << 'HOST'
# @pending@
echo "$pending"
HOST
  )
  if [ "$pending" = no ]; then echo 'yes: skipped: it is up to date' && return; fi
}

# Automatic updates can give a host work after its drain was skipped.
require_cordon() {
  kube get node "$1" -o 'jsonpath={.spec.unschedulable}' | grep -qx true || { echo 'the node is not drained. Run this again' && return 1; }
}
