#!/bin/sh
# Prints the tag for an image that is built in a clone, which no other commit gets. Usage: build-tag.sh [quorate|etcd]
# Nodes do not pull a tag that they have, so a new program under an old tag would never run.
set -eu
cd "$(dirname "$0")/../.."
names=$(deploy/container/image-name.sh "$@")
release=$(echo "$names" | sed -n '1s/.*://p')
changes=$(git status --porcelain --untracked-files=no)
if [ -n "$changes" ]; then
  echo "build-tag.sh: commit your changes first, because the tag names the commit" >&2
  exit 1
fi
# The time comes before the hash, because kubeadm orders tags as semantic versions, and skips what looks like a downgrade.
commit=$(TZ=UTC0 git log -1 --no-show-signature --abbrev=8 --date=format-local:%Y%m%d%H%M%S --format=%cd.g%h)
case $release in
*-*) echo "$release.$commit" ;;
*) echo "$release-$commit" ;;
esac
