#!/usr/bin/env bash
# Compiles the programs of Kubernetes that go.mod names, unless the cache has them, and prints their folder.
set -euo pipefail
cd "$(dirname "$0")"

version=$(go list -m -f '{{.Version}}' k8s.io/kubernetes)
programs=${XDG_CACHE_HOME:-$HOME/.cache}/quorate/kubernetes-$version
mkdir -p "${programs%/*}"
# Several tests may ask at the same time.
exec 9>"$programs.lock"
flock 9
if [ ! -d "$programs" ]; then
  echo "compiling Kubernetes $version, once" >&2
  # The programs learn their version from the linker, and choose the defaults of their feature gates by it.
  IFS=. read -r major minor _ <<<"${version#v}"
  flags='-s -w'
  for package in k8s.io/component-base/version k8s.io/client-go/pkg/version; do
    flags+=" -X $package.gitVersion=$version -X $package.gitMajor=$major -X $package.gitMinor=$minor"
  done
  GOGC=400 go build -ldflags "$flags" -o "$programs.staging/" tool
  mv "$programs.staging" "$programs"
fi
echo "$programs"
