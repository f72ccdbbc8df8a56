# The masters have the file {path}
is_later_file() {
  on "$1" << 'HOST'
answer test -s @path@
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
