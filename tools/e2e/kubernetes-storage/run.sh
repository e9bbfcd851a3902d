#!/usr/bin/env bash
# Runs the tests of Kubernetes' storage layer, unchanged, against Quorate. Fails if one fails, if fewer pass than
# expected, or if a package's tests did not talk to Quorate.
set -euo pipefail

module=k8s.io/apiserver@v0.37.2
packages=(pkg/storage/etcd3 pkg/storage/storagebackend/factory pkg/storage/cacher pkg/registry/generic/registry)
# Tests that pass in this version of the module, without their subtests.
expected=261

fail() {
  echo "FAILED: the storage tests of Kubernetes: $1" >&2
  exit 1
}

here=$(cd "$(dirname "$0")" && pwd)
QUORATE_PROGRAM=$(realpath "${1:-$here/../../../bin/quorate}")
command -v go >/dev/null || fail "there is no Go to compile them with"
work=$(mktemp -d)
trap 'if [ $? = 0 ]; then rm -rf "$work"; else echo "the output of the tests: $work/output" >&2; fi' EXIT

# Always the same folder, because Go reuses what it has compiled only there.
copy=${XDG_CACHE_HOME:-$HOME/.cache}/quorate/kubernetes-storage
(cd "$work" && go mod download "$module")
rm -rf "$copy"
mkdir -p "$copy"
cp -R "$(go env GOMODCACHE)/$module/." "$copy"
chmod -R u+w "$copy"
cd "$copy"

# Every test starts its etcd with one function. Ours takes its name.
server=pkg/storage/etcd3/testserver
sed -i.orig 's/^func RunEtcd(/func runEmbeddedEtcd(/' "$server/test_server.go"
cp "$here/run_quorate.go" "$server/"
go mod edit -require=quorate.dev/launch@v0.0.0 -replace="quorate.dev/launch=$here/../launch"
# Go refuses a module that names an older language version than one that it requires.
go mod edit -go="$(sed -n 's/^go //p' "$here/../launch/go.mod")"

export QUORATE_PROGRAM QUORATE_STARTS=$work/starts GOWORK=off
touch "$QUORATE_STARTS"
status=0
for package in "${packages[@]}"; do
  options=(-v -vet=off -count=1 -timeout=40m)
  # TestTimeTravelHealthcheck starts a goroutine that uses a rate limiter, and sleeps for exactly the limiter's interval.
  # It fails, against a mock, if that goroutine has to wait for a second thread to get a processor.
  [[ $package != */factory ]] || options+=(-cpu=1)
  go test "${options[@]}" "./$package" >>"$work/output" 2>&1 || status=$?
done
grep -aE '^(ok|FAIL|panic:| *--- (FAIL|SKIP))' "$work/output" || tail -n 20 "$work/output"
[ "$status" = 0 ] || fail "go test exited with $status"
passed=$(grep -ac '^--- PASS' "$work/output" || true)
[ "$passed" -ge "$expected" ] || fail "only $passed of $expected tests passed"
# Kubernetes skips four subtests with its watch cache, whatever the store.
[ "$(grep -ac '^ *--- SKIP' "$work/output")" -le 4 ] || fail "more than four tests were skipped"
for package in "${packages[@]}"; do
  grep -q "/$package\$" "$QUORATE_STARTS" || fail "no test in $package started Quorate"
done
echo "$passed tests of $module passed, on $(wc -l <"$QUORATE_STARTS") Quorate servers"
