# Compares and changes the labels and taints of Nodes, for mark-nodes.sh, the runbooks and status.sh.
# A mark is a label KEY=VALUE, a taint KEY=VALUE:EFFECT, or the absence of one: KEY- or KEY:EFFECT-.

# has_mark MARK LABELS TAINTS: the labels are JSON, and the taints are marks.
has_mark() {
  local taint
  case $1 in
    *:*-) for taint in $3; do if [ "${taint%%=*}:${taint##*:}-" = "$1" ]; then return 1; fi; done ;;
    *-) [[ $2 != *"\"${1%-}\":"* ]] ;;
    *:*) [[ " $3 " = *" $1 "* ]] ;;
    node-role.kubernetes.io/control-plane=) [[ $2 = *"\"${1%=}\":"* ]] ;;
    *) [[ $2 = *"\"${1%%=*}\":\"${1#*=}\""* ]] ;;
  esac
}

# missing_marks WANTED LABELS TAINTS
missing_marks() {
  local mark
  for mark in $1; do
    case $mark in
      # A controller removes such a taint once the node is set up.
      *not-ready*:* | *uninitialized*:* | *unregistered*:* | *startup*:*) ;;
      *) has_mark "$mark" "$2" "$3" || echo "$mark" ;;
    esac
  done
}

# mark_changes WANTED LABELS TAINTS FORMER: the marks that a Node needs. Those in FORMER are reverted unless they are wanted.
mark_changes() {
  local mark key names=' ' role=node-role.kubernetes.io/control-plane= excluded=node.kubernetes.io/exclude-from-external-load-balancers
  for mark in $1; do
    if [[ $mark = *=*:* ]]; then names+="${mark%%=*}:${mark##*:} "; else mark=${mark%-} && names+="${mark%%=*} "; fi
  done
  if [[ " $1 " = *" $role "* && $names != *" $excluded "* ]]; then
    # A master gets kubeadm's label back if it was schedulable, or was registered again.
    names+="$excluded "
    if [[ " $4 " = *" $excluded- "* ]] || ! has_mark "$role" "$2" "$3"; then missing_marks "$excluded=" "$2" "$3"; fi
  fi
  missing_marks "$1" "$2" "$3"
  for mark in $4; do
    case $mark in
      *- | "$role" | kubernetes.io/hostname=* | kubernetes.io/arch=* | kubernetes.io/os=*) continue ;;
      *:*) key=${mark%%=*}:${mark##*:} ;;
      *) key=${mark%%=*} ;;
    esac
    if [[ $names != *" $key "* ]] && has_mark "$mark" "$2" "$3"; then names+="$key " && echo "$key-"; fi
  done
}

# set_marks MARKS NODE...: new taints come first and old ones go last, so that no Pod is scheduled in between.
set_marks() {
  local mark
  for mark in $1; do
    if [[ $mark = *=*:* ]]; then kubectl taint node "${@:2}" --overwrite "${mark/=:/:}"; fi
  done
  for mark in $1; do
    if [[ $mark != *:* ]]; then kubectl label node "${@:2}" --overwrite "$mark"; fi
  done
  for mark in $1; do
    if [[ $mark = *:*- ]]; then kubectl taint node "${@:2}" "$mark"; fi
  done
}
