#!/usr/bin/env bash
# The control plane of Kubernetes keeps its promises while the members of its cluster are killed and frozen. Then an
# object of each kind is read from the store and edited there, and a deleted namespace is recovered from a backup.
# Last, one member and three are restored from a snapshot.
# With the arguments `shadow RELEASE`, the control plane runs on that etcd instead, beside a shadow. With `events`,
# 10,000 Events expire. With `split`, Events, Leases and Pods move to clusters of their own.
# Compiles the release that kubernetes-programs/go.mod names, once. With QUORATE_KUBERNETES=VERSION, it takes that one
# from conda-forge. Says so when it cannot run.
set -euo pipefail
cd "$(dirname "$0")/../.."

skip() {
  echo "SKIPPED: the control plane of Kubernetes: $1"
  exit 0
}

export PATH=$PWD/node_modules/.bin:$PATH
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
command -v openssl >/dev/null || skip "no openssl"
if [ -n "${QUORATE_KUBERNETES:-}" ]; then
  command -v micromamba >/dev/null || skip "no micromamba to install it"
  micromamba create --yes --quiet --prefix "$work/conda" --override-channels --channel conda-forge \
    kubernetes-{server,client}="$QUORATE_KUBERNETES" >/dev/null || skip "kube-apiserver could not be installed"
  programs=$work/conda/bin
else
  command -v go >/dev/null || skip "no Go to compile it with"
  programs=$(tools/e2e/kubernetes-programs/build.sh)
fi

run() { node --conditions=@quorate/source "tools/e2e/src/kubernetes/$1.ts" "$programs" "${@:2}"; }
if [ "${1:-}" = shadow ]; then
  run shadow "$work" "${2:-3.6}"
elif [ "${1:-}" = events ] || [ "${1:-}" = split ]; then
  run "$1" "$work"
else
  for name in main objects lost-namespace restore; do run $name "$work"; done
fi
