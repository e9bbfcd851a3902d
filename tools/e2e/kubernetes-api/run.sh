#!/usr/bin/env bash
# Runs Kubernetes' generic API server with custom resources on an etcd, and checks what its clients see while members and
# the API server are killed. Says so when it cannot run. Usage: run.sh PROGRAM [-help]
set -euo pipefail

skip() {
  echo "SKIPPED: the API machinery of Kubernetes: $1"
  exit 0
}

etcd=$(realpath "${1:?the path of an etcd program}")
shift
command -v go >/dev/null || skip "no Go to compile it with"
command -v openssl >/dev/null || skip "no openssl"
programs=${XDG_CACHE_HOME:-$HOME/.cache}/quorate/kubernetes
mkdir -p "$programs"
(cd "$(dirname "$0")" && go build -o "$programs/" ./apiserver ./harness)

work=$(mktemp -d)
trap 'status=$?; if [ $status = 0 ]; then rm -rf "$work"; else echo "data and logs: $work"; fi' EXIT
# One authority, and one certificate that is good for members, the API server and an administrator.
key=(-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes)
openssl req -x509 "${key[@]}" -days 2 -subj /CN=ca -keyout "$work/ca.key" -out "$work/ca.pem" 2>/dev/null
openssl req "${key[@]}" -subj /O=system:masters/CN=all -keyout "$work/all.key" -out "$work/all.csr" 2>/dev/null
printf 'subjectAltName=IP:127.0.0.1,DNS:localhost\nextendedKeyUsage=serverAuth,clientAuth\n' >"$work/extensions"
openssl x509 -req -in "$work/all.csr" -CA "$work/ca.pem" -CAkey "$work/ca.key" -CAcreateserial -days 2 \
  -out "$work/all.pem" -extfile "$work/extensions" 2>/dev/null
"$programs/harness" -etcd "$etcd" -apiserver "$programs/apiserver" -certs "$work" -dir "$work" "$@"
