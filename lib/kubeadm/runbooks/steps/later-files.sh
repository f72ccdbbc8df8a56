# The masters have the file {path}
is_later_file() {
  on "$1" << 'HOST'
# @check@
HOST
}
do_later_file() {
  on "$1" << 'HOST'
mkdir -p @folder@
printf %s @content@ > @path@.part
chmod 644 @path@.part
sync @path@.part
mv @path@.part @path@
HOST
}

file_exists() {
  answer test -s @path@
}
file_has_content() {
  answer test "$(cat @path@ 2> /dev/null)" = "$(printf %s @content@)"
}
