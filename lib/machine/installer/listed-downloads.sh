# put_listed_downloads SCRIPT: runs the script that downloads what the host's lists name. The lists are files, so `diff` has already
# reported a changed line. It adds the files of earlier downloads that are gone, and programs that have become empty.
put_listed_downloads() {
  local record lines path entry
  is_selected "$1" || return 0
  for record in /var/lib/kvorum/downloads/*.list-*; do
    [ -f "$record" ] || continue
    mapfile -t lines < "$record"
    entry=${record##*/}
    entry=${1%/*}/downloads/${entry%%.list-*}.list
    # A record stays when its line leaves the program.
    grep -qsxF -- "${lines[0]-}" "$entry" || continue
    for path in "${lines[@]:1}"; do
      if [[ -s $path || (-e $path && ! -x $path) ]]; then continue; fi
      # The script only checks that a file exists.
      if [ "$mode" = diff ]; then print_item "$path"; else rm -f "$path"; fi
    done
  done
  [ "$mode" = diff ] || bash "$1"
}
