#!/usr/bin/env bash
# A cluster that kubeadm made on etcd 3.5 gets a shadow, and is switched to the drop-in image and back, with one control
# plane and with three.
. tools/e2e/kubeadm/cluster.sh
use_kubernetes "$work/older"

say "kubeadm $(kubeadm version --output short) init on etcd 3.5"
init </dev/null
eventually serves 1 3.5 3.5

say 'a shadow'
sed 's/--duration=.*/--duration=15s/' deploy/shadow/kubeadm.yaml >"$machines/shadow.yaml"
eventually kubectl apply --filename=shadow.yaml
create_shop
eventually prints Completed kubectl --namespace kube-system get pod quorate-shadow
prints 'comparisons, no difference' kubectl --namespace kube-system logs quorate-shadow --tail=1

switch_to quorate 1
switch_to etcd 1

say 'two more control planes'
join 2
join 3
eventually three_voters
switch_to quorate 1 2 3
switch_to etcd 1 2 3
say passed
