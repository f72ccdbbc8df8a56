# shellcheck shell=bash disable=SC2034,SC2154,SC2317 # the library uses the variables and the mocks
# Mocks and actions for functions of the library's scripts, of any release. The current folder is the root of a master, or the
# folder of a cluster.

on() { eval "$(cat)"; }

mark_changes() {
  local configuration='kind: ClusterConfiguration' plan=0123abcd new_files=("/proc/self/cwd/added.yaml:digest") new=issued
  mark_unfinished
  compare_cas() { echo "renewed front-proxy-ca.crt pki/front-proxy-ca.crt"; }
  certificate_of() { echo 'a renewed certificate'; }
  tar() { :; }
  mkdir -p pki/issued
  touch pki/front-proxy-ca.crt pki/issued/apiserver.key
  echo 'an issued certificate' > pki/issued/apiserver.crt
  write_certificates
  (do_certificate_names master)
}

save_cloud_machines() {
  local here=. id=prod address=10.0.0.10 routes_cache=routes.cache key_names=machine gateways=master-0
  local resources='yandex_compute_instance master_0 {"id":"fhm0","ip_address":"10.0.0.10","nat_ip_address":"192.0.2.10","status":"running"}
yandex_lb_network_load_balancer api {"listener":[{"address":"192.0.2.1"}]}'
  save_machines
  save_routes 1797847200
}

# Prints the gateways of the cache, and the public address of the first.
find_cached_gateway() {
  local routes_folder=. routes_cache=routes.cache routes_valid_since=0 ssh=(false)
  choose_gateways() { :; }
  touch --date=yesterday machines.txt
  find_gateways 10.0.0.10
  find_machine "$gateways"
  echo "$gateways $machine_public"
}
