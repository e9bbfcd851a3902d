#!/bin/sh
# Prints the names and tags of an image, one a line. Usage: image-name.sh [quorate|etcd]
# The first tag belongs to this release alone. The others are those of etcd's images, and move with each release.
set -eu
cd "$(dirname "$0")/../.."
repository=$(sed -n 's/^  repository: //p' deploy/helm/quorate/values.yaml)
version=$(sed -n 's/^appVersion: *"\{0,1\}\([^"]*\).*/\1/p' deploy/helm/quorate/Chart.yaml)
etcd=$(sed -n "s/^export const etcdVersion = '\(.*\)';/\1/p" packages/protocol/src/etcd-version.ts)

case ${1:-quorate} in
quorate) echo "$repository:$version" ;;
# kubeadm reads the tag as a semantic version, by which it chooses flags and refuses downgrades.
etcd) for tag in "$etcd-quorate.$version" "$etcd-0" "v$etcd"; do echo "${repository%/*}/etcd:$tag"; done ;;
*)
  echo "image-name.sh: the images are quorate and etcd, not $1" >&2
  exit 2
  ;;
esac
