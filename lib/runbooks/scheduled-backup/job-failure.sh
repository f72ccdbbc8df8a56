# job_failure JOB KUBECTL...: prints why a Job has failed, on one line. KUBECTL is the command for the Job's namespace.
job_failure() {
  local job=$1 pod container reason message template
  shift
  # shellcheck disable=SC2016 # the variables are the template's
  template='{{define "terminated"}}{{range .}}{{$name := .name}}{{with .state.terminated}}{{$name}} {{.exitCode}} {{.reason}} {{printf "%q" (or .message "")}}{{"\n"}}{{end}}{{end}}{{end}}'
  template+='{{range .items}}{{.metadata.name}}{{"\n"}}{{template "terminated" .status.initContainerStatuses}}{{template "terminated" .status.containerStatuses}}{{end}}'
  # The last failed container is the cause: the etcd sidecar before it is killed when the Pod fails.
  read -r pod container reason < <("$@" get pods --selector="job-name=$job" -o "go-template=$template" |
    awk 'NF == 1 { pod = $1 } NF > 1 && $2 != 0 && $3 != "ContainerStatusUnknown" { $2 = ""; sub(/ ""$/, ""); last = pod " " $0 } END { print last }')
  if [ -z "$container" ]; then
    message=$("$@" get job "$job" -o 'jsonpath={.status.conditions[?(@.type=="Failed")].message}') || true
  else
    message=$("$@" logs "$pod" --container="$container" --tail=3 2> /dev/null) || true
    if [ "$reason" != Error ] || [ -z "$message" ]; then message="$reason${message:+ $message}"; fi
    message="container $container: $message"
  fi
  # restic prints the URL of its repository, which may contain a password.
  printf '%s\n' "${message//[[:cntrl:]]/ }" | sed -E 's#(://[^/:@ ]*:)[^/@ ]+@#\1[removed]@#g' | shorten_errors
}
