#!/bin/sh
# Lays out the file system of both images: the executable, flock(1) with which it locks its data, the libraries they
# need, and the licence.
# Usage: root-filesystem.sh EXECUTABLE FOLDER
set -eu
program=$1 root=$2

mkdir -p "$root/usr/local/bin" "$root/etc" "$root/tmp" "$root/var/lib/quorate" "$root/var/lib/etcd" "$root/licenses"
cp "$(dirname "$0")/../../LICENSE" "$root/licenses/LICENSE"
# A new volume takes over the mode of its folder, so that the container can run as any user.
chmod 1777 "$root/tmp" "$root/var/lib/quorate"
cp "$program" "$root/usr/local/bin/quorate"
# Hard links, because installers copy single programs out of the image.
for name in quoratectl etcd etcdctl etcdutl; do ln -f "$root/usr/local/bin/quorate" "$root/usr/local/bin/$name"; done
flock=$(command -v flock)
cp "$flock" "$root/usr/local/bin/flock"

# The loader and the libraries must be at the paths where the programs look for them.
{ ldd "$program"; ldd "$flock"; } | grep -o '/[^ ]*' | while read -r library; do
  mkdir -p "$root$(dirname "$library")"
  cp -L "$library" "$root$library"
done

printf '%s\n' 'root:x:0:0:root:/root:/sbin/nologin' 'quorate:x:65532:65532:quorate:/var/lib/quorate:/sbin/nologin' > "$root/etc/passwd"
printf '%s\n' 'root:x:0:' 'quorate:x:65532:' > "$root/etc/group"
echo 'hosts: files dns' > "$root/etc/nsswitch.conf"
# Container runtimes replace these with their own.
printf '127.0.0.1 localhost\n::1 localhost\n' > "$root/etc/hosts"
