# Spare machines are blocked from joining
is_keep_reserve() {
# @is_over@
  reserve=$(kube get staticinstances --selector='node.deckhouse.io/allow-bootstrap!=false' \
    -o 'jsonpath={range .items[*]}{.metadata.name} {.status.currentStatus.phase}{"\n"}{end}' |
    awk -v own="$1" '$1 != own && ($2 == "" || $2 == "Pending") { print $1 }'
  )
  if [ -z "$reserve" ]; then echo yes; else echo "no: Deckhouse could bootstrap ${reserve//$'\n'/, }"; fi
}
do_keep_reserve() {
  reserve=$(kube get staticinstances --selector='node.deckhouse.io/allow-bootstrap!=false' \
    -o 'jsonpath={range .items[*]}{.metadata.name} {.status.currentStatus.phase}{"\n"}{end}' |
    awk -v own="$1" '$1 != own && ($2 == "" || $2 == "Pending") { print $1 }'
  )
  for instance in $reserve; do kube label staticinstance "$instance" node.deckhouse.io/allow-bootstrap=false kvorum/in-reserve= --overwrite; done
}

# Spare machines are available again
is_free_reserve() {
  held=$(kube get staticinstances --selector=kvorum/in-reserve -o name)
  answer test -z "$held"
}
do_free_reserve() {
  kube label staticinstances --selector=kvorum/in-reserve node.deckhouse.io/allow-bootstrap- kvorum/in-reserve-
}
