# --- width and color

RED='1;31' GREEN='1;32' YELLOW='1;33' BOLD=1
has_color=''
# `kvorum apply` sets KVORUM_COLOR if it passes the output on to a terminal.
if [[ (-t 1 || ${KVORUM_COLOR-} = 1) && -z ${NO_COLOR-} && ${TERM-} != dumb ]]; then has_color=yes; fi
# Without a width, nothing is wrapped. Bash sets COLUMNS itself if standard error is a terminal, so only an exported value counts.
width=$(printenv COLUMNS || true)
if [[ -z $width && -t 1 ]]; then { width=$(stty size <&3 2> /dev/null | cut -d ' ' -f 2 || true); } 3<&1; fi
if [[ ! $width =~ ^[1-9][0-9]{0,4}$ ]]; then width=''; fi

# fits LENGTH
fits() { [[ -z $width || $1 -le $width ]]; }
# paint COLOR TEXT
paint() { if [[ -n $has_color && -n $1 ]]; then printf '\033[%sm%s\033[0m' "$1" "$2"; else printf %s "$2"; fi; }

# print_paragraph PREFIX TEXT [COLOR]: prints text that may have tagged commands. Control characters from hosts never reach the terminal.
print_paragraph() {
  local expanded runbooks segments
  expand_runbooks "$2" "${KVORUM_RUN-}"
  IFS=$COMMAND_TAG read -ra segments <<< "$expanded"
  segments=("${segments[@]//[[:cntrl:]]/ }")
  if [ -n "$width" ]; then
    print_wrapped "$1" "${3-}"
  else
    paint "${3-}" "$1$(printf %s "${segments[@]}")" && echo
  fi
}
# print_wrapped PREFIX COLOR: wraps `segments`. A command is never broken, so that it can be copied: the terminal folds a long one.
print_wrapped() {
  local indent=$1 color=$2 line='' i word words command
  for ((i = 0; i < ${#segments[@]}; i += 2)); do
    read -ra words <<< "${segments[i]}"
    for word in "${words[@]}"; do append_word "$word"; done
    command=${segments[i + 1]-}
    if [ -z "$command" ]; then continue; fi
    if [[ ${segments[i + 2]-} = ' '* ]]; then
      append_word "$command"
    else
      # A command that ends a clause gets its own line, without the punctuation.
      end_line
      printf '    ' && paint "$BOLD" "$command" && echo
      color=''
      if [ -n "${segments[i + 2]-}" ]; then segments[i + 2]=${segments[i + 2]#[.,]}; fi
    fi
  done
  end_line
}
append_word() {
  local characters="$indent$line $1"
  # The script runs in the C locale, so the continuation bytes of UTF-8 must not be counted.
  characters=${characters//[$'\x80'-$'\xbf']/}
  if ! fits "${#characters}"; then end_line; fi
  line+=${line:+ }$1
}
end_line() {
  if [ -z "$line" ]; then return; fi
  paint "$color" "$indent$line" && echo
  indent='  ' line=''
}
