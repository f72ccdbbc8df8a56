# --- text output

print_text() {
  local group groups=()
  print_table
  echo
  if [ -n "$backup_summary" ]; then print_paragraph '' "$backup_summary"; fi
  group_findings
  if [[ $code = 0 && ${#groups[@]} != 0 ]]; then
    print_paragraph '' "$(tell 'No problems found. Still to do:')" "$GREEN"
  elif [ "$code" = 0 ]; then
    print_paragraph '' "$(tell 'No problems found.')" "$GREEN"
  fi
  for group in "${groups[@]}"; do
    if [ -n "$width" ]; then echo; fi
    print_group "$group"
  done
  if [[ $code != 0 && ${#groups[@]} -gt 1 ]]; then
    if [ -n "$width" ]; then echo; fi
    print_paragraph '' "$(tell 'Fix the first problem, then check again: %s' "$status_command")"
  fi
}

print_table() {
  local columns=(@columns@) widths=() rows=() row_names=() name_width=6 cells_width=0 i value row all_masters
  declare -A row_index=()
  read -ra all_masters <<< "$masters"
  for host in $masters; do
    row=''
    for i in "${!columns[@]}"; do
      value=${answers[$host ${columns[i]}]:--}
      row+=${value//[[:cntrl:]]/ }$'\t'
      : "${widths[i]:=${#columns[i]}}"
      if [ "${#value}" -gt "${widths[i]}" ]; then widths[i]=${#value}; fi
    done
    # Up to three rows are easier to read unfolded, and a program that reads the output needs one for each master.
    i=${#rows[@]}
    if [[ -n $width && ${#all_masters[@]} -gt 3 ]]; then i=${row_index[$row]:=$i}; fi
    rows[i]=$row row_names[i]+=${row_names[i]:+, }$host
  done
  for value in "${widths[@]}"; do cells_width=$((cells_width + 2 + value)); done
  for value in "${row_names[@]}"; do
    if [ "${#value}" -gt "$name_width" ] && fits $((${#value} + cells_width)); then name_width=${#value}; fi
  done
  print_row master "$(printf '%s\t' "${columns[@]/#days/cert-days}")"
  for i in "${!rows[@]}"; do print_row "${row_names[i]}" "${rows[i]}"; done
}
# print_row NAMES CELLS: the cells are separated by tabs. Names that do not fit their column go above them.
print_row() {
  local i cells color padding=$((name_width - ${#1}))
  IFS=$'\t' read -ra cells <<< "$2"
  if [ "$padding" -ge 0 ]; then
    printf %s "$1"
  else
    print_paragraph '' "$1"
    padding=$name_width
  fi
  for i in "${!cells[@]}"; do
    case ${cells[i]} in
      leader | member | ready | empty) color=$GREEN ;;
      busy | unknown) color=$YELLOW ;;
      silent | -[0-9]*) color=$RED ;;
      *) color='' ;;
    esac
    printf '%*s' $((padding + 2)) ''
    paint "$color" "${cells[i]}"
    padding=$((widths[i] - ${#cells[i]}))
  done
  echo
}

# split_finding INDEX: sets `subject` to its hosts, `statement` to its message without a leading host name, and `segments` to the
# statement's parts: text at even indexes, commands at odd ones.
split_finding() {
  subject=${finding_hosts[$1]} statement=${finding_messages[$1]}
  if [[ -z $subject && " $masters $workers " = *" ${statement%% *} "* ]]; then
    subject=${statement%% *} statement="$(tell 'the host') ${statement#* }"
  fi
  IFS=$COMMAND_TAG read -ra segments <<< "$statement"
}
# group_findings: fills `groups` with lists of indexes. The findings of a group say the same, and differ only in host and commands.
group_findings() {
  local index i key subject statement segments
  declare -A group_of=()
  for index in $(sorted_findings); do
    split_finding "$index"
    key=${finding_ids[index]}
    for ((i = 0; i < ${#segments[@]}; i += 2)); do key+=${segments[i]}; done
    # The errors of ssh and curl include the host's address, and how long the attempt took.
    if [[ $key = *@* ]]; then key=${key/"@$(address_of "$subject" || true):"/}; fi
    if [[ $key =~ after\ [0-9]+\ m ]]; then key=${key/"${BASH_REMATCH[0]}"/}; fi
    i=${group_of[$key]:=${#groups[@]}}
    groups[i]+=" $index"
  done
}
# print_group INDEXES: prints the first finding with the names of all hosts, and then the commands for the other hosts.
print_group() {
  local indexes first index subject statement segments subjects=() names='' messages=() alternatives=() color=$RED
  read -ra indexes <<< "$1"
  first=${indexes[0]}
  for index in "${indexes[@]}"; do
    split_finding "$index"
    names=$(add_name "$names" "$subject")
    subjects+=("$subject") messages+=("$statement") alternatives+=("${finding_alternatives[index]}")
  done
  if [ "${finding_severities[first]}" = note ]; then color=$YELLOW; fi
  if [[ -n ${finding_hosts[first]} || $names != "${subjects[0]}" ]]; then
    print_paragraph '! ' "$names: ${messages[0]}" "$color"
  else
    print_paragraph '! ' "${finding_messages[first]}" "$color"
  fi
  print_other_commands "${messages[@]}"
  if [ -z "${alternatives[0]}" ]; then return; fi
  print_paragraph '  ' "${alternatives[0]}"
  print_other_commands "${alternatives[@]}"
}
# print_other_commands TEXT...: takes one text for each of the `subjects`. For all but the first, it prints the first command that is new.
# The commands are never chained: most restart something, which must not happen on all masters at once.
print_other_commands() {
  local texts=("$@") n i segments command
  declare -A is_seen=()
  for n in "${!texts[@]}"; do
    IFS=$COMMAND_TAG read -ra segments <<< "${texts[n]}"
    command=''
    for ((i = 1; i < ${#segments[@]}; i += 2)); do
      if [ -z "$command${is_seen[$i ${segments[i]}]-}" ]; then command=${segments[i]}; fi
      is_seen[$i ${segments[i]}]=yes
    done
    if [[ $n = 0 || -z ${subjects[n]} || -z $command ]]; then continue; fi
    print_paragraph '  ' "$(tell 'Then for %s: %s' "${subjects[n]}" "$(as_command "$command")")"
  done
}
