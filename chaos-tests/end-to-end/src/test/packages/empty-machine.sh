#!/bin/bash
# Prints the name of an image that is like a new Debian server: a shell, the usual tools, dpkg and systemd.
# It is made of this machine's programs, once; it has no Java, and no units but those of the journal.
set -euo pipefail
PATH=/usr/sbin:/usr/bin:/sbin:/bin
name=tern-empty:$(cat "$0" /lib/systemd/systemd | cksum | cut -d ' ' -f 1)
if docker image inspect "$name" >/dev/null 2>&1; then echo "$name" && exit; fi
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
chmod 755 "$root"
cd "$root"
mkdir -p usr/{bin,sbin,lib,lib64} etc/{default,systemd/system} var/{cache,log,lib/dpkg/{info,updates}} opt root run
mkdir -m 1777 tmp var/tmp
ln -s usr/{bin,sbin,lib,lib64} .
install -d -o 1000 -g 1000 'home/a user'

mapfile -t files < <(
  dpkg -L coreutils dpkg perl-base init-system-helpers libstdc++6 | grep -E '^(/usr)?/(s?bin|lib|share/dpkg)/' | grep -v /systemd/
  command -v sh sed grep tar gzip diff hostname getent ldconfig useradd groupadd nologin mount systemctl journalctl systemd-analyze
  printf '%s\n' /lib/systemd/systemd{,-journald,-executor} /lib/systemd/system/systemd-journald.{service,socket} \
    /lib/systemd/system/{basic,multi-user,network-online,shutdown,sockets,sysinit}.target /etc/login.defs /usr/lib/os-release \
    /usr/lib/locale/C.utf8/{*,*/*}
)
mapfile -t libraries < <(ldd "${files[@]}" 2>/dev/null | grep -oP '/\S+(?= \(0x)' | sort -u)
# Those of Java and RocksDB.
mapfile -t more < <(ldconfig -p | awk '/x86-64|AArch64/ && $1 ~ /^lib(dl|pthread|rt|z)\.so\./ { print $NF }')
for file in "${files[@]}" "${libraries[@]}" "${more[@]}"; do
  if [ -f "$file" ]; then echo "$file"; fi
done | sort -u | xargs cp -L --parents -t .

printf '%s\n' root:x:0:0::/root:/bin/sh 'user:x:1000:1000::/home/a user:/bin/sh' >etc/passwd
printf '%s\n' root:x:0: user:x:1000: >etc/group
tr -d - </proc/sys/kernel/random/uuid >etc/machine-id
mkdir etc/systemd/system/sysinit.target.wants
ln -s /lib/systemd/system/systemd-journald.service etc/systemd/system/sysinit.target.wants
for package in libstdc++6 passwd; do
  printf 'Package: %s\nStatus: install ok installed\nVersion: 1\nArchitecture: all\nMaintainer: none\nDescription: copied\n\n' $package
  touch var/lib/dpkg/info/$package.list
done >var/lib/dpkg/status
ln -s /usr/lib/jvm/jdk/bin/java usr/bin/java
tar -c . | docker import - "$name" >/dev/null
echo "$name"
