#!/usr/bin/env bash
# Follows docs/kubernetes.md with the real kubeadm, kubelet and containerd, on up to three machines that are namespaces.
# Usage: kubeadm.sh [new-cluster] [switch] [upgrade]
# Needs root on Linux, a built repository, micromamba, and what `.ci/install all` installs. After a failure, the
# machines' logs are kept.
set -euo pipefail
cd "$(dirname "$0")/../.."
export PATH=$PWD/node_modules/.bin:$PATH CNI_PATH=${CNI_PATH:-/usr/lib/cni}
[ $# != 0 ] || set -- new-cluster switch upgrade

fail() {
  echo "kubeadm.sh: $1" >&2
  exit 1
}

[ "$(id -u)" = 0 ] || fail 'needs root'
for program in micromamba buildah containerd ctr runc curl ss "$CNI_PATH/bridge"; do
  command -v "$program" >/dev/null || fail "needs $program"
done
for story in "$@"; do
  [[ $story =~ ^(new-cluster|switch|upgrade)$ ]] || fail "the stories are new-cluster, switch and upgrade, not $story"
done

work=$(mktemp -d)
for each in older=1.33.4 newer=1.34.3; do
  micromamba create --yes --quiet --prefix "$work/conda-${each%=*}" --override-channels --channel conda-forge \
    kubernetes-{server,client}="${each#*=}" >/dev/null
  ln -s "conda-${each%=*}/bin" "$work/${each%=*}"
done
etcd=$(npm run --silent real-etcd -- 3.5)
tools/e2e/images.sh "$work" "$etcd" "$work"/{older,newer}
# Side by side, because they wait most of the time.
printf '%s\n' "$@" | sort -u | xargs -P 0 -I STORY tools/e2e/sandbox.sh tools/e2e/kubeadm/STORY.sh "$work" ||
  fail "a story has not passed; see $work/*/node*/var/log"
rm -rf "$work"
