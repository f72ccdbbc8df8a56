# Nodes that are not in the program are known. This is only a note, so it must not stop a run that resumes while the API is down.
is_name_unlisted_nodes() {
  if ! names=$(kube get nodes -o name); then echo "yes: $(tell 'not checked, because kubectl cannot list the nodes')" && return; fi
  listed=' @listed@ ' unlisted=''
  for name in ${names//node\//}; do
    if [[ $listed != *" $name "* ]]; then unlisted+=", $name"; fi
  done
  if [ -z "$unlisted" ]; then echo yes && return; fi
  echo "yes: $(tell 'these nodes keep their old version: %s. Upgrade them yourself, and add them to the program' "${unlisted#, }")"
}
