#!/bin/sh
# The program of the pause image. Before an upgrade, kubeadm runs it with -v as a Job, which must complete.
[ "${1:-}" != -v ] || exit 0
trap exit TERM
sleep 2147483647 &
wait
