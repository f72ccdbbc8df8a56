reject_preview() {
  if grep -qE '<secret:(env:|file:|command:|plain-text)' @sources@; then
    refuse 'this output is a preview, with placeholders for secrets. Run the real synth'
  fi
}

# The masters have a copy of the new {path}
is_new_file() {
  found=$(on "$1" << 'HOST'
if [ -e @copy@ ]; then cksum < @copy@; elif [ -e @path@ ] && [ "$(stat -c %a @path@)" = @mode@ ]; then cksum < @path@; fi
HOST
  )
  answer test "$found" = "$(cksum < "@source@")"
}
do_new_file() {
  send "@source@" "$1" @copy@
}
