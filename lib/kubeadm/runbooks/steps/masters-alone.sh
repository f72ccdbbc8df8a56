# The API server of another master answers
is_another_answers() {
  on serving << 'HOST'
for one in $addresses; do
  if [ "$one" != "$its_address" ] && serves "$one"; then echo yes && return; fi
done
echo "no: $its_name is the only master that answers"
HOST
}
