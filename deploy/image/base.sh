#!/bin/bash
# Writes the files of a base image, made of this machine's JDK 25 and C library, for where no registry can be reached:
#   deploy/image/base.sh >base.tar
# A Java runtime, the libraries it is linked with, and an account: no shell, no package manager.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
java=$("$here/../local/find-jdk.sh")
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT

"$java/bin/jlink" --add-modules java.se,jdk.crypto.ec,jdk.jcmd,jdk.management,jdk.management.agent,jdk.naming.dns,jdk.net,jdk.unsupported,jdk.zipfs \
  --strip-debug --no-header-files --no-man-pages --generate-cds-archive --output "$root/opt/java" >/dev/null

# Classes of the runtime, ready to be mapped; once more for the object layout in jvm.options.
"$root/opt/java/bin/java" -XX:+UseCompactObjectHeaders -Xshare:dump -Xlog:disable >/dev/null

# What the runtime and RocksDB are linked with, wherever this machine keeps it, and the loader.
copy() { mkdir -p "$root$(dirname "$1")" && cp -L "$1" "$root$1"; }
libraries=$(ldconfig -p | awk '/x86-64|AArch64/ && $1 ~ /^(libc|libm|libdl|libpthread|librt|libz|libstdc\+\+|libgcc_s|libresolv|libnss_files|libnss_dns)\.so\.[0-9]+$/ { print $NF }')
for library in $libraries; do copy "$library"; done
for loader in /lib64/ld-linux-x86-64.so.2 /lib/ld-linux-aarch64.so.1; do
  if [ -e "$loader" ]; then copy "$loader"; fi
done

mkdir -p "$root/etc" "$root/data" "$root/usr/bin"
mkdir -m 1777 "$root/tmp"
chown 10001:10001 "$root/data" 2>/dev/null || true
# For the first line of the command tern.
copy /usr/bin/env
# On Debian and Ubuntu: the licences of those files, and their versions where vulnerability scanners look for them.
if [ -e /etc/debian_version ]; then
  mkdir -p "$root/var/lib/dpkg/status.d"
  for name in coreutils {libc6,libgcc-s1,libstdc++6,zlib1g}:"$(dpkg --print-architecture)"; do
    package=${name%:*}
    dpkg-query --status "$name" >"$root/var/lib/dpkg/status.d/$package"
    if [ -e "/usr/share/doc/$package/copyright" ]; then copy "/usr/share/doc/$package/copyright"; fi
  done
  for file in /etc/os-release /usr/share/common-licenses/*GPL*; do copy "$file"; done
fi
ln -s /opt/java/bin/java "$root/usr/bin/java"
echo 'root:x:0:0:root:/:/none
tern:x:10001:10001:tern:/:/none' >"$root/etc/passwd"
echo 'root:x:0:
tern:x:10001:' >"$root/etc/group"
echo 'hosts: files dns' >"$root/etc/nsswitch.conf"
tar -C "$root" -c .
