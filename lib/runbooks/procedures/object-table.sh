# Kubernetes objects as a table, so that awk can select and compare their fields: an operator's machine may have no jq.
# A row is a line of kubectl's JSON, with tabs between its columns:
#   1  the object, as `kubectl get -o name` shows it
#   2  the path, such as .spec.ports[0].name
#   3  the key with its quotes, or nothing
#   4  the JSON value, or a bracket

# to_table: reads objects and lists of them, with one value on each line.
to_table() {
  LC_ALL=C awk -v OFS='\t' '
    function unquote(text) { return substr(text, 2, length(text) - 2) }
    { sub(/^[ \t]+/, ""); sub(/,$/, ""); key = ""; value = $0 }
    value == "" { next }
    value == "}" || value == "]" { path = parents[depth--] }
    value != "}" && value != "]" {
      if (depth == 0) path = ""
      else if (lengths[depth] >= 0) path = parents[depth] "[" lengths[depth]++ "]"
      else {
        match($0, /^"([^"\\]|\\.)*":/)
        key = substr($0, 1, RLENGTH - 1); value = substr($0, RLENGTH + 1); sub(/^ /, "", value)
        path = parents[depth] "." unquote(key)
      }
      if (path ~ /^[.]items\[[0-9]+\]$/) path = ""
      if (value == "{" || value == "[") { parents[++depth] = path; lengths[depth] = value == "[" ? 0 : -1 }
    }
    path == "" && value == "{" { count = 0 }
    path == ".apiVersion" { group = unquote(value); group = sub(/\/.*/, "", group) ? "." group : "" }
    path == ".kind" { kind = tolower(unquote(value)) }
    path == ".metadata.name" { name = unquote(value) }
    { rows[++count] = path OFS key OFS value }
    path == "" && value == "}" && kind != "list" { for (i = 1; i <= count; i++) print kind group "/" name, rows[i] }'
}

# to_json: prints the objects in the table on stdin.
to_json() {
  awk -F '\t' '
    NF {
      closes = $4 == "}" || $4 == "]"
      if (closes) indent = substr(indent, 3)
      printf "%s%s%s%s", separator == ",\n" && closes ? "\n" : separator, indent, $3 == "" ? "" : $3 ": ", $4
      opens = $4 == "{" || $4 == "["
      if (opens) indent = indent "  "
      separator = opens || indent == "" ? "\n" : ",\n"
    }
    END { printf "%s", separator }'
}

# query TABLE... PROGRAM: runs awk on tables, which `table` numbers from 1. `text` is a row's value without its quotes.
query() {
  printf '%s\n\t\n' "${@:1:$#-1}" | awk -F '\t' -v OFS='\t' 'BEGIN { table = 1 }
    $0 == "\t" { table++; next }
    NF == 0 { next }
    { text = $4 ~ /^"/ ? substr($4, 2, length($4) - 2) : $4 }
    '"${!#}"
}

# get_live TABLE: prints the table of those objects that exist in the cluster.
get_live() {
  local objects=$1
  if [ -n "$objects" ]; then to_json <<< "$objects" | kube get --ignore-not-found --show-managed-fields -o json -f - | to_table; fi
}

# without_assigned TABLE: removes what the server has assigned. The UIDs stay, because they show who owns what. Only an object
# that has finished its work keeps its status.
# shellcheck disable=SC2016 # awk programs
without_assigned() {
  local objects=$1
  query "$objects" "$objects" '
    table == 1 {
      if ($2 ~ /fieldsV1[.]f:spec[.]f:(clusterIPs?|nodeName)$/ || $2 $4 == ".spec.clusterIP\"None\"") is_chosen[$1] = 1
      if ($2 $4 == ".spec.manualSelectortrue") is_chosen[$1] = 1
      if ($1 ~ /^job[.]batch\// && $2 ~ /^[.]status[.]conditions.*[.]type$/ && text ~ /^(Complete|Failed)$/) has_finished[$1] = 1
      if ($1 ~ /^pod\// && $2 == ".status.phase" && text ~ /^(Succeeded|Failed)$/) has_finished[$1] = 1
      next
    }
    $2 ~ /^[.]metadata[.](resourceVersion|creationTimestamp|deletion|generation|selfLink|managedFields)/ { next }
    $2 ~ /^[.]status($|[.[])/ && !has_finished[$1] { next }
    $1 ~ /^service\// && $2 ~ /^[.]spec[.]clusterIP/ && !is_chosen[$1] { next }
    $1 ~ /^pod\// && ($2 ~ /^[.]spec[.]ephemeralContainers/ || $2 == ".spec.nodeName" && !is_chosen[$1]) { next }
    $1 ~ /^job[.]batch\// && $2 ~ /^[.]spec[.]selector|[.]labels[.](batch.kubernetes.io\/)?controller-uid$/ && !is_chosen[$1] { next }
    # With this annotation, a claim is Lost unless its volume names its UID.
    $1 ~ /^persistentvolumeclaim\// && $2 == ".metadata.annotations.pv.kubernetes.io/bind-completed" { next }
    # With the UID of a deleted claim, a volume is released, and its data may be deleted.
    $1 ~ /^persistentvolume\// && $2 ~ /^[.]spec[.]claimRef[.](uid|resourceVersion)$/ { next }
    { print }'
}
