# What the stories share. They run in sandbox.sh, with the folder that kubeadm.sh has prepared as their argument.
set -euo pipefail
work=$1
machines=$work/$(basename "$0" .sh)
tag=$(deploy/container/image-name.sh etcd | sed -n '1s/.*://p')
manifest=/etc/kubernetes/manifests/etcd.yaml
pki=/etc/kubernetes/pki/etcd
tls=(--cacert=$pki/ca.crt --cert=$pki/server.crt --key=$pki/server.key)
# The machines have no systemd, and may be small.
preflight=--ignore-preflight-errors=SystemVerification,NumCPU,FileExisting-iptables,FileExisting-conntrack,Swap
replicas=3
declare -A pids

rm -rf "$machines"
mkdir -p "$machines"/{bin,patches,shared}
ln -s "$work/store" "$machines/store"
export PATH=$machines/bin:$work/executable:/usr/local/sbin:$PATH HOME=$machines KUBECONFIG=/etc/kubernetes/admin.conf
unset "${!ETCD@}" {http,https}_proxy {HTTP,HTTPS}_PROXY
ip link add switch type bridge
ip link set switch up

say() { echo "$(date +%T) ${machines##*/}: $*"; }

# Usage: on NUMBER COMMAND…
on() { nsenter --target "${pids[$1]}" --mount --net --uts --wd="$machines" "${@:2}"; }

# Runs a command of kubeadm on a machine, and shows its output only if it fails.
kubeadm_on() {
  on "$1" kubeadm "${@:2}" >"$machines/kubeadm.last" 2>&1 || { cat "$machines/kubeadm.last" && false; }
  cat "$machines/kubeadm.last" >>"$machines/kubeadm.log"
}

kubectl() { on 1 kubectl --request-timeout=20s "$@"; }

eventually() {
  local end=$((SECONDS + 300))
  until "$@" >"$machines/attempt" 2>&1; do
    [ $SECONDS -lt $end ] || { echo "gave up waiting for: $*" && cat "$machines/attempt" && exit 1; }
    sleep 2
  done
}

# Usage: prints TEXT COMMAND…
prints() {
  local output
  output=$("${@:2}") && echo "$output" && [[ $output == *"$1"* ]]
}

# Usage: use_kubernetes FOLDER-OF-PROGRAMS
use_kubernetes() { ln -sf "$1"/{kubeadm,kubelet,kubectl} "$machines/bin"; }

# Starts the machine nodeNUMBER with the address 10.77.0.NUMBER. Nothing answers behind its default route.
start_machine() {
  unshare --mount --net --uts tools/e2e/kubeadm/machine.sh "$machines" "node$1" "$CNI_PATH" &
  pids[$1]=$!
  eventually test -e "$machines/node$1/ready"
  ip link add "node$1" type veth peer name eth0 netns "${pids[$1]}"
  ip link set "node$1" master switch up
  on "$1" sh -ec "ip link set lo up; ip address add 10.77.0.$1/24 dev eth0; ip link set eth0 up
    ip route add default via 10.77.0.254; echo 1 >/proc/sys/net/ipv4/ip_forward"
}

# Runs kubeadm init on the first machine. Standard input is added to the ClusterConfiguration.
init() {
  cat >"$machines/kubeadm.yaml" <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
cgroupDriver: cgroupfs
failCgroupV1: false
failSwapOn: false
oomScoreAdj: 0
imageGCHighThresholdPercent: 100
evictionHard: { memory.available: 100Mi }
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
patches: { directory: $machines/patches }
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $(kubeadm version --output short)
controlPlaneEndpoint: 10.77.0.1:6443
imageRepository: localhost/kubernetes
dns: { disabled: true }
proxy: { disabled: true }
$(cat)
END
  start_machine 1
  kubeadm_on 1 init --config kubeadm.yaml $preflight
  kubectl taint node node1 node-role.kubernetes.io/control-plane- >/dev/null
}

# Makes another machine a control plane.
join() {
  local key command
  start_machine "$1"
  key=$(on 1 kubeadm init phase upload-certs --upload-certs --config kubeadm.yaml | tail -1)
  read -ra command < <(on 1 kubeadm token create --print-join-command)
  kubeadm_on "$1" "${command[@]:1}" --control-plane --certificate-key "$key" --patches "$machines/patches" $preflight
}

three_voters() {
  [ "$(on 1 etcdctl "${tls[@]}" member list | grep -c 'started, node.*, false$')" = 3 ] &&
    on 1 etcdctl "${tls[@]}" endpoint health --cluster
}

# Usage: serves NUMBER SERVER-VERSION CLUSTER-VERSION
serves() {
  on "$1" curl --silent --fail --max-time 5 http://127.0.0.1:2381/readyz &&
    prints "\"etcdserver\":\"$2" version_of "$1" && prints "\"etcdcluster\":\"$3" version_of "$1"
}

version_of() {
  on "$1" curl --silent --max-time 5 --cacert $pki/ca.crt --cert $pki/server.crt --key $pki/server.key \
    https://127.0.0.1:2379/version
}

# Changes the manifest of a machine with a script for sed. The kubelet would take a temporary file beside it for a pod.
edit_manifest() { on "$1" sh -ec 'sed "$1" "$0" >/etc/kubernetes/edited && mv /etc/kubernetes/edited "$0"' $manifest "$2"; }

create_shop() {
  kubectl create namespace shop >/dev/null
  kubectl --namespace shop create deployment web --image=localhost/pause:latest --replicas=3 --dry-run=client --output=yaml |
    sed 's/^\( *\)name: pause$/&\n\1imagePullPolicy: Never/' | kubectl --namespace shop create --filename=- >/dev/null
  eventually shop_runs 3
}

# Whether that many pods are ready, and the shop has no others.
shop_runs() {
  local pods
  pods=$(kubectl --namespace shop get pods --no-headers) && echo "$pods" &&
    [ "$(grep -c . <<<"$pods")" = "$1" ] && [ "$(grep -c '1/1 *Running' <<<"$pods")" = "$1" ]
}

# Succeeds only if the API server, the controllers, the scheduler and the kubelet all work.
scale_shop() {
  eventually kubectl --namespace shop scale deployment web --replicas="$1"
  eventually shop_runs "$1"
}

# Usage: switch_to quorate|etcd NUMBER…
switch_to() {
  local image=localhost/quorate/etcd:$tag version=3.7 n
  [ "$1" = quorate ] || image=localhost/kubernetes/etcd:3.5.21-0 version=3.5
  say "to $1: ${*:2}"
  for n in "${@:2}"; do
    edit_manifest "$n" "s|^    image: .*|    image: $image|"
    eventually serves "$n" $version 3.5
    eventually on "$n" etcdctl "${tls[@]}" endpoint health --cluster
  done
  # What was written before must still be there.
  eventually shop_runs $replicas
  scale_shop $((++replicas))
  for n in "${@:2}"; do eventually serves "$n" $version 3.5; done
}
