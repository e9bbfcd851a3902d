#!/usr/bin/env bash
# kubeadm makes a cluster on the drop-in image. A deleted namespace comes back from a snapshot, two more control planes
# join, and all three are restored.
. tools/e2e/kubeadm/cluster.sh
use_kubernetes "$work/newer"
cp deploy/kubeadm/* "$machines/patches"

stop_control_plane() {
  on "$1" sh -ec 'mkdir -p /etc/kubernetes/stopped; mv /etc/kubernetes/manifests/kube-*.yaml /etc/kubernetes/stopped'
  eventually on "$1" sh -c '[ -z "$(ss -Hltn "( sport = 6443 or sport = 10257 or sport = 10259 )")" ]'
}

start_control_plane() { on "$1" sh -ec 'mv /etc/kubernetes/stopped/* /etc/kubernetes/manifests; systemctl restart kubelet'; }

lose_shop() {
  on 1 env ETCDCTL_API=3 etcdctl snapshot save snapshot.db "${tls[@]}" >/dev/null 2>&1
  on 1 kubectl delete namespace shop --timeout=300s >/dev/null
  eventually shop_runs 0
}

has_shop() { prints /registry/namespaces/shop on "$1" etcdctl "${tls[@]}" get /registry/namespaces/shop --keys-only; }

say "kubeadm $(kubeadm version --output short) init"
init <<END
etcd:
  local:
    imageRepository: localhost/quorate
    imageTag: $tag
END
eventually serves 1 3.7 3.7
create_shop

say 'the memory limit, continuous backups and the console'
eventually prints 'quorate_memory_limit_bytes 2.147483648e+09' on 1 curl --silent http://127.0.0.1:2381/metrics
eventually kubectl --namespace kube-system exec etcd-node1 -- quoratectl "${tls[@]}" backup verify
on 1 timeout 60 quoratectl "${tls[@]}" console >/dev/null 2>&1 &
eventually prints '<script' on 1 curl --silent --location http://127.0.0.1:2378/console/

say 'a deleted namespace, restored from a snapshot'
lose_shop
stop_control_plane 1
on 1 quoratectl snapshot restore snapshot.db --data-dir /var/lib/etcd-restore
edit_manifest 1 's|path: /var/lib/etcd$|path: /var/lib/etcd-restore|'
eventually has_shop 1
start_control_plane 1
eventually shop_runs 3
scale_shop 4

say 'two more control planes'
join 2
join 3
eventually three_voters
scale_shop 3

say 'a deleted namespace, restored on all three'
lose_shop
for n in 1 2 3; do stop_control_plane $n; done
for n in 1 2 3; do on $n mv $manifest /etc/kubernetes/stopped; done
for n in 1 2 3; do
  [ $n = 1 ] && data=/var/lib/etcd-restore || data=/var/lib/etcd
  # It refuses until the kubelet has stopped the member.
  eventually on $n quoratectl snapshot restore snapshot.db --member node$n --data-dir $data
done
for n in 1 2 3; do on $n mv /etc/kubernetes/stopped/etcd.yaml $manifest; done
for n in 1 2 3; do eventually has_shop $n; done
for n in 1 2 3; do start_control_plane $n; done
eventually shop_runs 3
scale_shop 4
eventually three_voters
say passed
