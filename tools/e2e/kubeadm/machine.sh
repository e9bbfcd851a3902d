#!/usr/bin/env bash
# A machine that is ready for kubeadm: it runs containerd with the images in FOLDER/store, and keeps starting the
# kubelet, as kubeadm's unit for systemd does. What it writes to the system's folders ends up in FOLDER/NAME, and
# FOLDER/shared is its /mnt.
# Usage, in new mount, network and host name namespaces: machine.sh FOLDER NAME CNI-PLUGINS
set -euo pipefail
work=$1 name=$2 plugins=$3
own=$work/$name

for folder in etc usr opt; do
  mkdir -p "$own/$folder"/{changes,work}
  mount -t overlay overlay -o "lowerdir=/$folder,upperdir=$own/$folder/changes,workdir=$own/$folder/work" /$folder
done
for folder in var/lib var/log; do
  mkdir -p "$own/$folder"
  mount --bind "$own/$folder" /$folder
done
mount --bind "$work/shared" /mnt
mount -t tmpfs tmpfs /run
mount --make-rshared /
hostname "$name"
echo "127.0.0.1 localhost $name" >/etc/hosts
echo 'nameserver 127.0.0.1' >/etc/resolv.conf

hierarchies=(/sys/fs/cgroup/*/)
[ ! -e /sys/fs/cgroup/cgroup.controllers ] || hierarchies=(/sys/fs/cgroup/)
mkdir -p "${hierarchies[@]/%/$SANDBOX_GROUP/$name}"

mkdir -p /etc/cni/net.d /etc/containerd
cat >/etc/cni/net.d/10-bridge.conflist <<END
{ "cniVersion": "1.0.0", "name": "pods", "plugins": [{ "type": "bridge", "bridge": "pods", "isGateway": true,
  "ipam": { "type": "host-local", "ranges": [[{ "subnet": "10.88.${name#node}.0/24" }]] } }] }
END
cat >/etc/containerd/config.toml <<END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/pause:latest"
restrict_oom_score_adj = true
[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "$plugins"
END
# Hard links spare each machine half a minute of importing. Only the databases change, so those are copied.
cp -al "$work/store/." "$own/var/lib/containerd"
(cd "$work/store" && find . -name '*.db' -exec cp --parents --remove-destination -t /var/lib/containerd {} +)
containerd >/var/log/containerd.log 2>&1 &
until ctr version >/dev/null 2>&1; do sleep 0.5; done

cat >/usr/local/sbin/systemctl <<'END'
#!/bin/sh
[ "$1" != restart ] || kill "$(cat /run/kubelet.pid)" 2>/dev/null || true
END
chmod +x /usr/local/sbin/systemctl
touch "$own/ready"

while sleep 1; do
  [ -f /var/lib/kubelet/config.yaml ] && [ -f /var/lib/kubelet/kubeadm-flags.env ] || continue
  . /var/lib/kubelet/kubeadm-flags.env
  kubelet --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf \
    --config=/var/lib/kubelet/config.yaml --cgroup-root="/$SANDBOX_GROUP/$name" $KUBELET_KUBEADM_ARGS \
    >>/var/log/kubelet.log 2>&1 &
  echo $! >/run/kubelet.pid
  wait $! || true
  rm /run/kubelet.pid
done
