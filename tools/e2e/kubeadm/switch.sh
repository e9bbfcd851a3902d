#!/usr/bin/env bash
# A cluster that kubeadm made on etcd 3.5 is switched to the drop-in image and back, with one control plane and with
# three. Then kubeadm upgrades it.
. tools/e2e/kubeadm/cluster.sh
use_kubernetes "$work/older"
replicas=3

# Usage: switch_to quorate|etcd NUMBER…
switch_to() {
  local image=localhost/quorate/etcd:$tag version=3.7 n
  [ "$1" = quorate ] || image=localhost/kubernetes/etcd:3.5.21-0 version=3.5
  say "to $1: ${*:2}"
  for n in "${@:2}"; do
    on "$n" grep -q ETCD_HOLD $manifest ||
      edit_manifest "$n" 's|^    image: .*|&\n    env: [{ name: ETCD_HOLD_CLUSTER_VERSION, value: "true" }]|'
    edit_manifest "$n" "s|^    image: .*|    image: $image|"
    eventually serves "$n" $version 3.5
    eventually on "$n" etcdctl "${tls[@]}" endpoint health --cluster
  done
  # What was written before must still be there.
  eventually shop_runs $replicas
  scale_shop $((++replicas))
  for n in "${@:2}"; do eventually serves "$n" $version 3.5; done
}

say "kubeadm $(kubeadm version --output short) init on etcd 3.5"
init </dev/null
eventually serves 1 3.5 3.5
create_shop
switch_to quorate 1
switch_to etcd 1

say 'two more control planes'
join 2
join 3
eventually three_voters
switch_to quorate 1 2 3
switch_to etcd 1 2 3
switch_to quorate 1 2 3

ln -sf "$work/newer/kubeadm" "$machines/bin"
version=$(kubeadm version --output short)
say "kubeadm upgrade to $version, which leaves the trial alone"
# Its check of the cluster's health runs a pod, for which it allows only seconds.
kubeadm_on 1 upgrade apply "$version" --yes $preflight,CreateJob
eventually prints "Server Version: $version" kubectl version
on 1 grep -q ETCD_HOLD $manifest
eventually serves 1 3.7 3.5

say "kubeadm upgrade with the image in its configuration and with a patch, which ends the trial"
kubectl --namespace kube-system get configmap kubeadm-config --output=yaml |
  sed "s|^\( *\)dataDir: .*|&\n\1imageRepository: localhost/quorate\n\1imageTag: $tag|" |
  kubectl replace --filename=- >/dev/null
cp deploy/kubeadm/* "$machines/patches"
for n in 2 3 1; do kubeadm_on $n upgrade node --patches "$machines/patches" $preflight; done
for n in 1 2 3; do eventually serves $n 3.7 3.7; done
eventually shop_runs $replicas
scale_shop 3
eventually three_voters
eventually kubectl --namespace kube-system exec etcd-node1 -- quoratectl "${tls[@]}" backup verify
say passed
