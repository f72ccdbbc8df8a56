# Runs its arguments until they exit or standard input is closed. So the tunnel also ends if kvorum is killed.
exec 3<&0
"$@" < /dev/null 3<&- &
tunnel=$!
{ read -r _ <&3 || kill "$tunnel"; } &> /dev/null &
wait "$tunnel" || true
kill $! 2> /dev/null
