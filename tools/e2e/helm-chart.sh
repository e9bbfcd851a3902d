#!/usr/bin/env bash
# Follows deploy/README.md on a real Kubernetes cluster of one node, whose store is Quorate too.
# Needs root on Linux, a built repository, micromamba, and what `.ci/install all` installs.
set -euo pipefail
cd "$(dirname "$0")/../.."

work=$(mktemp -d)
trap 'if [ $? = 0 ]; then rm -rf "$work"; else echo "logs: $work/log" >&2; fi' EXIT
micromamba create --yes --quiet --prefix "$work/conda" --override-channels --channel conda-forge \
  kubernetes=1.34.3 kubernetes-helm=4.2.0 coredns >/dev/null
export PATH=$PWD/node_modules/.bin:$work/conda/bin:$PATH
tools/e2e/images.sh "$work"
tools/e2e/helm-chart/node.sh "$work" "${CNI_PATH:-/usr/lib/cni}" "$PWD/bin/quorate" \
  node --conditions=@quorate/source tools/e2e/src/helm-chart/main.ts "$work"
