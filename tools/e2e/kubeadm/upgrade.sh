#!/usr/bin/env bash
# kubeadm upgrades a cluster that was switched from etcd 3.5 to the drop-in image.
. tools/e2e/kubeadm/cluster.sh
use_kubernetes "$work/older"

say "kubeadm $(kubeadm version --output short) init on etcd 3.5"
init </dev/null
create_shop
switch_to quorate 1

ln -sf "$work/newer/kubeadm" "$machines/bin"
version=$(kubeadm version --output short)
say "kubeadm upgrade to $version, which leaves the trial alone"
# There is no CoreDNS and no image of etcd 3.6, and kubeadm allows only seconds for the job that checks the cluster.
preflight+=,CoreDNSUnsupportedPlugins,CoreDNSMigration,ImagePull,CreateJob
kubeadm_on 1 upgrade apply "$version" --yes $preflight
eventually prints "Server Version: $version" kubectl version
eventually serves 1 3.7 3.5

say "kubeadm upgrade with the image in its configuration and with a patch, which keeps the way back open"
kubectl --namespace kube-system get configmap kubeadm-config --output=yaml |
  sed "s|^\( *\)dataDir: .*|&\n\1imageRepository: localhost/quorate\n\1imageTag: $tag|" |
  kubectl replace --filename=- >/dev/null
cp deploy/kubeadm/* "$machines/patches"
kubeadm_on 1 upgrade apply "$version" --yes --patches "$machines/patches" $preflight
eventually on 1 grep -q ETCD_BACKUP_TO $manifest
eventually serves 1 3.7 3.5
eventually shop_runs $replicas

say "the end of the trial"
edit_manifest 1 's|^    env:$|&\n    - { name: ETCD_HOLD_CLUSTER_VERSION, value: "false" }|'
eventually serves 1 3.7 3.7
eventually shop_runs $replicas
scale_shop 3
eventually kubectl --namespace kube-system exec etcd-node1 -- quoratectl "${tls[@]}" backup verify
say passed
