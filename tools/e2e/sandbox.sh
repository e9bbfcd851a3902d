#!/usr/bin/env bash
# Runs a command in namespaces of its own, without a way to any network. The kernel clears them away when it ends.
# Usage: sandbox.sh COMMAND…
# Containers belong below the control group /$SANDBOX_GROUP.
set -euo pipefail

if [ "${1:-}" = --inside ]; then
  # A kubelet sets these for the whole machine. Here it gets copies.
  mount -t tmpfs tmpfs /run
  for setting in vm/{overcommit_memory,panic_on_oom} kernel/{panic,panic_on_oops,keys/root_maxkeys,keys/root_maxbytes}; do
    [ -e "/proc/sys/$setting" ] || continue
    cat "/proc/sys/$setting" >"/run/${setting##*/}"
    mount --bind "/run/${setting##*/}" "/proc/sys/$setting"
  done
  ip link set lo up
  exec "${@:2}"
fi

# Namespaces do not cover control groups: a folder, or one for each controller.
export SANDBOX_GROUP=quorate-e2e-$$
hierarchies=(/sys/fs/cgroup/*/)
[ ! -e /sys/fs/cgroup/cgroup.controllers ] || hierarchies=(/sys/fs/cgroup/)
mkdir -p "${hierarchies[@]/%/$SANDBOX_GROUP}"
if [ -d /sys/fs/cgroup/cpuset ]; then
  for file in cpuset.cpus cpuset.mems; do
    cat "/sys/fs/cgroup/cpuset/$file" >"/sys/fs/cgroup/cpuset/$SANDBOX_GROUP/$file"
  done
  echo 1 >"/sys/fs/cgroup/cpuset/$SANDBOX_GROUP/cgroup.clone_children"
fi
unshare --mount --net --pid --uts --ipc --fork --kill-child --mount-proc --propagation private "$0" --inside "$@" &
trap 'kill -KILL $!' INT TERM
status=0
wait $! || status=$?
for folder in "${hierarchies[@]/%/$SANDBOX_GROUP}"; do
  while [ -d "$folder" ]; do find "$folder" -depth -type d -exec rmdir {} + 2>/dev/null || sleep 0.2; done
done
exit $status
