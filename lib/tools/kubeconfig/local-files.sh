# Arguments: an action, and the cluster's name, identity and place. Prints its local name.
set -eu
umask 077
cluster_identity=$3 cluster_place=$4
case $1 in
  find) find_local_name "$2" ;;
  suffix) local_name=$2 && add_suffix ;;
  claim) local_name=$2 && claim_local_name ;;
esac
printf '%s' "$local_name"
