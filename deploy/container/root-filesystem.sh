#!/bin/sh
# Lays out the file system of both images: the executable, flock(1) with which it locks its data, the libraries that
# they and the executable's add-ons need, and the licences of all these.
# Usage: root-filesystem.sh EXECUTABLE FOLDER
set -eu
program=$1 root=$2
here=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

mkdir -p "$root/usr/local/bin" "$root/etc" "$root/tmp" "$root/var/lib/quorate" "$root/var/lib/etcd" "$root/licenses"
cp "$here/../../LICENSE" "$(dirname "$program")/NOTICES" "$root/licenses"
# A new volume takes over the mode of its folder, so that the container can run as any user.
chmod 1777 "$root/tmp" "$root/var/lib/quorate"
cp "$program" "$root/usr/local/bin/quorate"
# Hard links, because installers copy single programs out of the image.
for name in quoratectl etcd etcdctl etcdutl; do ln -f "$root/usr/local/bin/quorate" "$root/usr/local/bin/$name"; done
flock=$(command -v flock)
cp "$flock" "$root/usr/local/bin/flock"

# Add-ons are inside the executable, where ldd does not see them. This writes them out in place of running the program.
cat >"$work/add-ons.cjs" <<'END'
const { getAssetKeys, getRawAsset } = require('node:sea');
for (const name of getAssetKeys().filter((key) => key.endsWith('.node'))) {
  require('node:fs').writeFileSync(`${__dirname}/${name}`, new Uint8Array(getRawAsset(name)), { mode: 0o755 });
}
process.exit(0);
END
NODE_OPTIONS="--require \"$work/add-ons.cjs\"" "$program" --version
# The image has no cache of the loader, so only libraries in the default folders count.
loader=$(ldd "$flock" | sed -n 's|^[[:space:]]\(/[^ ]*\) (0x.*|\1|p')
for file in "$program" "$flock" "$work"/*.node; do
  if ! LD_LIBRARY_PATH='' "$loader" --inhibit-cache --list "$file" >>"$work/needs"; then
    echo "root-filesystem.sh: this machine lacks that library; install it" >&2
    exit 1
  fi
done
sed -n 's|^[[:space:]]\(.* => \)\{0,1\}\(/.*\) (0x.*|\2|p' "$work/needs" | sort -u >"$work/libraries"
# The loader and the libraries must be at the paths where the programs look for them.
xargs cp --dereference --parents --target-directory="$root" <"$work/libraries"

# The notices of Debian's packages, the licences that they refer to, and the versions by which to find the sources.
if command -v dpkg-query >/dev/null; then
  for file in $(xargs realpath "$flock" <"$work/libraries"); do
    { dpkg-query --search "$file" || dpkg-query --search "${file#/usr}"; } >>"$work/owners" 2>/dev/null ||
      echo "root-filesystem.sh: $file is from no package, so its notice is missing; do not distribute this image" >&2
  done
  for package in $(sed 's/: .*//' "$work/owners" | sort -u); do
    cp "/usr/share/doc/${package%:*}/copyright" "$root/licenses/${package%:*}.copyright"
    dpkg-query --show --showformat='${Package} ${Version}, built from ${source:Package}\n' "$package"
  done >"$root/licenses/PACKAGES"
  grep -oh '/usr/share/common-licenses/[[:alnum:].-]*[[:alnum:]]' "$root"/licenses/*.copyright | sort -u |
    xargs cp --dereference --parents --target-directory="$root"
else
  echo "root-filesystem.sh: without dpkg, the notices of the libraries are missing; do not distribute this image" >&2
fi

printf '%s\n' 'root:x:0:0:root:/root:/sbin/nologin' 'quorate:x:65532:65532:quorate:/var/lib/quorate:/sbin/nologin' > "$root/etc/passwd"
printf '%s\n' 'root:x:0:' 'quorate:x:65532:' > "$root/etc/group"
echo 'hosts: files dns' > "$root/etc/nsswitch.conf"
# Container runtimes replace these with their own.
printf '127.0.0.1 localhost\n::1 localhost\n' > "$root/etc/hosts"
