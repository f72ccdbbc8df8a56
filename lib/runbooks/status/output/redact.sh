# Removes private keys, tokens, passwords in URLs and arguments, environment values, the values of secret-looking names, and long base64 strings.
redact() {
  local name='([Pp]ass(word|wd|phrase)|PASS(KEY|WD|PHRASE)?|[_-]pass|_PWD|[Ss]ecret|SECRET|[Tt]oken|TOKEN|[_-][Kk]ey|_KEY)'
  local value='(\\"([^\\]|\\[^"])*\\"|"([^"\\]|\\.)*"|'"'[^']*'"'|(\\?")?[^ "]+)'
  redact_containers | sed -E -e 's/-----BEGIN [A-Z ]*PRIVATE KEY-----.*-----END [A-Z ]*PRIVATE KEY-----/[removed]/' \
    -e '/-----BEGIN [A-Z ]*PRIVATE KEY-----/,/-----END [A-Z ]*PRIVATE KEY-----/s/.*/[removed]/' \
    -e 's/eyJ[A-Za-z0-9_-]+\.[A-Za-z0-9_-]+\.[A-Za-z0-9_-]*/[removed]/g' \
    -e 's/(^|[^a-z0-9])[a-z0-9]{6}\.[a-z0-9]{16}($|[^a-z0-9])/\1[removed]\2/g' \
    -e 's#(://[^/:@ ]*:)[^/@ ]+@#\1[removed]@#g' \
    -e 's/([Bb]earer |Basic |auth_pass |stats auth )[^ "\\]+/\1[removed]/g' \
    -e 's/("value\\?": ?)'"$value"'/\1[removed]/g' \
    -e 's/((^|[^A-Za-z0-9_])[A-Z][A-Z0-9_]+=)'"$value"'/\1[removed]/g' \
    -e 's/((^|[^A-Za-z0-9-])-[A-Za-z0-9_-]*(pass|'"$name"')(=| +|\\?", ?))'"$value"'/\1[removed]/g' \
    -e 's/('"$name"'\\?"?(=|: ?))'"$value"'/\1[removed]/g' \
    -e 's#[A-Za-z0-9+/]{42,}=+|[A-Za-z0-9+]{100,}#[removed]#g'
}
# The kubelet logs the whole spec of a container that does not start. Its values are not quoted and may span lines, so only the next field ends one.
redact_containers() {
  awk '/^(=== |! )|[IWEF][0-9][0-9][0-9][0-9] [0-9][0-9]:/ { closing = "" }
    {
      rest = $0; kept = ""
      while (1) {
        if (closing != "") {
          kept = kept "[removed]"
          if (!match(rest, closing)) { rest = ""; break }
          rest = substr(rest, RSTART); closing = ""
        }
        if (!match(rest, /Name:[^ ,]*[ ,]Value:|Command:\[/)) break
        kept = kept substr(rest, 1, RSTART + RLENGTH - 1); rest = substr(rest, RSTART + RLENGTH)
        closing = kept ~ /Value:$/ ? "[ ,]ValueFrom:|,[}],[}]" : "][ ,]WorkingDir:|],[}],"
      }
      print kept rest
    }'
}
