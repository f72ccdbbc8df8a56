#!/bin/sh
# Makes the bootstrap token of the cluster valid for another day. kubeadm prints the token: it must not reach the journal.
set -eu
KUBECONFIG=@kubeconfig@
export KUBECONFIG
id=$(sed -n 's/^ *- token: "\{0,1\}\([a-z0-9]\{6\}\)\..*/\1/p' @token_file@)
@programs@/kubeadm token delete "$id" > /dev/null 2>&1 || true
@programs@/kubeadm token create --config=@token_file@ > /dev/null
