#!/usr/bin/env bash
# A Kubernetes cluster of one node, with Quorate as its store. Everything runs in namespaces of its own, which the
# kernel clears away when this script ends. Usage: node.sh FOLDER CNI-PLUGINS QUORATE COMMAND…
# Has the images in FOLDER/store, and runs COMMAND. kubectl and the cluster's host names work in it.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)

[ -n "${SANDBOX_GROUP:-}" ] || exec "$here/../sandbox.sh" "$here/node.sh" "$(realpath "$1")" "${@:2}"

group=$SANDBOX_GROUP work=$1 plugins=$2 quorate=$3
shift 3
mount --make-rshared /
mkdir -p "$work"/{log,kubelet,volumes,cni,certificates} /run/lock
mount --bind "$work/log" /var/log
hostname node

# The node's address, and a default route for programs that look for the address there. Nothing answers behind it.
address=10.77.0.1
ip link add node type bridge
ip address add $address/24 dev node
ip link set node up
ip route add default via 10.77.0.2

run() {
  local name=$1
  shift
  "$@" >"$work/log/$name.log" 2>&1 &
}

until_true() {
  for _ in $(seq 300); do
    "$@" >/dev/null 2>&1 && return
    sleep 0.5
  done
  echo "gave up waiting for: $*" >&2
  exit 1
}

run store "$quorate" --data-dir "$work/store"

openssl genrsa -out "$work/certificates/accounts.key" 2048 2>/dev/null
echo 'secret,admin,admin,system:masters' >"$work/tokens"
cat >"$work/kubeconfig" <<END
apiVersion: v1
kind: Config
clusters: [{ name: e2e, cluster: { server: "https://$address:6443", insecure-skip-tls-verify: true } }]
users: [{ name: admin, user: { token: secret } }]
contexts: [{ name: e2e, context: { cluster: e2e, user: admin } }]
current-context: e2e
END
export KUBECONFIG=$work/kubeconfig

run apiserver kube-apiserver --etcd-servers=http://127.0.0.1:2379 --cert-dir="$work/certificates" \
  --advertise-address=$address --service-cluster-ip-range=10.96.0.0/16 --token-auth-file="$work/tokens" \
  --kubelet-preferred-address-types=InternalIP --authorization-mode=RBAC --service-account-issuer=https://kubernetes.default.svc \
  --service-account-key-file="$work/certificates/accounts.key" \
  --service-account-signing-key-file="$work/certificates/accounts.key"
until_true kubectl get --raw /readyz
run controllers kube-controller-manager --kubeconfig="$KUBECONFIG" --leader-elect=false \
  --service-account-private-key-file="$work/certificates/accounts.key" --use-service-account-credentials=true
run scheduler kube-scheduler --kubeconfig="$KUBECONFIG" --leader-elect=false

# Containers get addresses behind a bridge.
cat >"$work/cni/10-bridge.conflist" <<END
{ "cniVersion": "1.0.0", "name": "pods", "plugins": [
  { "type": "bridge", "bridge": "pods", "isGateway": true, "ipMasq": true, "hairpinMode": true,
    "ipam": { "type": "host-local", "ranges": [[{ "subnet": "10.88.0.0/16" }]], "routes": [{ "dst": "0.0.0.0/0" }] } },
  { "type": "portmap", "capabilities": { "portMappings": true } }] }
END
cat >"$work/containerd.toml" <<END
version = 2
root = "$work/store"
state = "/run/containerd"
[grpc]
address = "/run/containerd/containerd.sock"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/pause:latest"
restrict_oom_score_adj = true
[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "$plugins"
conf_dir = "$work/cni"
END
run containerd containerd --config "$work/containerd.toml"
until_true ctr version

echo "nameserver $address" >"$work/resolv.conf"
mount --bind "$work/resolv.conf" /etc/resolv.conf
cat >"$work/kubelet.yaml" <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: { anonymous: { enabled: true }, webhook: { enabled: false } }
authorization: { mode: AlwaysAllow }
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
cgroupDriver: cgroupfs
cgroupRoot: /$group
failCgroupV1: false
failSwapOn: false
clusterDNS: [$address]
clusterDomain: cluster.local
resolvConf: $work/resolv.conf
oomScoreAdj: 0
evictionHard: { memory.available: 100Mi }
END
run kubelet kubelet --config="$work/kubelet.yaml" --kubeconfig="$KUBECONFIG" --root-dir="$work/kubelet" --node-ip=$address \
  --hostname-override=node --cert-dir="$work/certificates"
run proxy kube-proxy --kubeconfig="$KUBECONFIG" --hostname-override=node --conntrack-max-per-core=0 \
  --conntrack-tcp-timeout-established=0 --conntrack-tcp-timeout-close-wait=0 --oom-score-adj=0

cat >"$work/Corefile" <<END
.:53 {
  bind $address
  errors
  kubernetes cluster.local {
    kubeconfig $KUBECONFIG e2e
    ttl 5
  }
}
END
run dns coredns -conf "$work/Corefile"
run volumes "$here/volumes.sh" "$work/volumes"
until_true kubectl wait --for=condition=Ready node/node --timeout=1s

"$@"
