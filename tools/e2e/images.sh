#!/usr/bin/env bash
# Builds images without a registry: the chart's, and with more arguments all that kubeadm needs. They end up in
# FOLDER/store, which is a root directory for containerd.
# Usage: images.sh FOLDER [ETCD-3.5-PROGRAMS KUBERNETES-PROGRAMS…]
set -euo pipefail
cd "$(dirname "$0")/../.."
if [ -z "${SANDBOX_GROUP:-}" ]; then
  # The first time, this needs the network.
  built=$(node_modules/.bin/node --conditions=@quorate/source --print "require('./tools/e2e/src/programs/executables.ts').builtExecutables()")
  mkdir -p "$1" && cp -aT "$built" "$1/executable"
  exec tools/e2e/sandbox.sh tools/e2e/images.sh "$@"
fi
work=$1 etcd=${2:-}
# Each image is copied several times on its way. The sandbox has this folder in memory.
scratch=/run/images

build() { buildah --root $scratch/root --runroot $scratch/run --storage-driver vfs "$@" >/dev/null; }

# Usage: save NAME ARGUMENTS-OF-BUILD…
save() {
  build build --quiet --network host --cni-config-dir $scratch/run --format docker --tag "$1" "${@:2}"
  build push --quiet "$1" "docker-archive:$scratch/image.tar:$1"
  ctr --namespace k8s.io images import $scratch/image.tar >/dev/null
  rm $scratch/image.tar
  build rmi "$1"
}

# Usage: wrap NAME INSTRUCTION PROGRAM…
wrap() {
  local root=$scratch/files
  rm -rf "$root"
  mkdir -p "$root/usr/local/bin"
  cp "${@:3}" "$root/usr/local/bin"
  # ldd does not show the loader of a program that needs no library. That of sleep is the same.
  { ldd "$3" || true; ldd "$(command -v sleep)"; } 2>/dev/null | grep -o '/[^ ]*' | sort -u |
    xargs cp -L --parents --target-directory="$root"
  printf 'FROM scratch\nCOPY . /\nENV PATH=/usr/local/bin\n%s\n' "$2" >"$work/Containerfile"
  save "$1" --file "$work/Containerfile" "$root"
}

# The Containerfile's first stage needs Node's image. Its two commands run here, and the other stages use the result.
deploy/container/root-filesystem.sh "$work/executable/quorate" "$work/stage/image"
# Buildah keeps a cache there. This also hides the list of packages, which the line above needs.
mount -t tmpfs tmpfs /var/lib
echo 'version = 2' >/run/containerd.toml
containerd --config /run/containerd.toml --root "$work/store" --log-level fatal &
trap "kill $! && wait" EXIT
until ctr version >/dev/null 2>&1; do kill -0 $!; sleep 0.2; done
sed '/ AS build$/,/^$/d' deploy/container/Containerfile >"$work/Containerfile"
ours=(--file "$work/Containerfile" --build-context "build=$work/stage" "$work/stage")
save "$(deploy/container/image-name.sh)" "${ours[@]}"
[ -z "$etcd" ] || save "localhost/quorate/etcd:$(deploy/container/image-name.sh etcd | sed -n '1s/.*://p')" --target etcd "${ours[@]}"

wrap localhost/pause:latest 'ENTRYPOINT ["sleep", "infinity"]' "$(command -v sleep)"
[ -n "$etcd" ] || exit 0
# kubeadm wants to find this image under the name that it prefers.
ctr --namespace k8s.io images tag localhost/pause:latest localhost/kubernetes/pause:{3.10,3.10.1} >/dev/null
wrap localhost/kubernetes/etcd:3.5.21-0 '' "$etcd"/{etcd,etcdctl}
for programs in "${@:3}"; do
  for name in kube-apiserver kube-controller-manager kube-scheduler; do
    wrap "localhost/kubernetes/$name:$("$programs/kubeadm" version --output short)" '' "$programs/$name"
  done
done
