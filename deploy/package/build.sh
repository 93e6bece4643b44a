#!/bin/sh
# Makes the packages of what `make build` built, and their checksums. Called by make package.
#   deploy/package/build.sh [jar] [tar] [deb] [image]
# Without a word it makes all that this machine has the tools for: deb needs dpkg-deb, image needs buildah and bash.
# DIST is the folder for them (dist). TRAINING_SECONDS is how long the image's JVM is trained under load.
# DEBEMAIL is the address of the Debian package's maintainer (that of the last commit).
set -eu
umask 022
root=$(cd "$(dirname "$0")/../.." && pwd)
mkdir -p "${DIST:=$root/dist}"
dist=$(cd "$DIST" && pwd)
cd "$root"
here=deploy/package
jdk=$(deploy/local/find-jdk.sh)

say() { echo "$1" >&2; }
has() { command -v "$1" >/dev/null; }
fail() { say "package: $1" && exit 2; }
tern() { "$jdk/bin/java" -jar broker-server/node/target/tern.jar "$@"; }

file_of() {
  case $1 in
    jar) echo "tern-$version.jar" ;;
    tar) echo "tern-$version.tar.gz" ;;
    deb) echo "tern_${version}_all.deb" ;;
    image) echo "tern-$version-image.tar.gz" ;;
    *) fail "unknown package type '$1'; use jar, tar, deb or image" ;;
  esac
}

# The pages that a node also serves, and the files that they use.
copy_manual() {
  # shellcheck disable=SC2046 # a list of words
  files=$(find $(grep -v '^#' $here/manual.txt) -name target -prune -o -type f -print)
  echo "$files" | while read -r page; do
    mkdir -p "$1/$(dirname "$page")"
    install -m 644 "$page" "$1/$page"
  done
  deploy/monitoring/rules.sh >"$1/deploy/monitoring/tern-alerts.yaml"
  sed "s/tern:local/tern:$version/" deploy/compose.yaml >"$1/deploy/compose.yaml"
}

make_jar() { mv "$work/jar/tern.jar" "$1"; }

make_tar() {
  copy_manual "$work/tar"
  mkdir "$work/tar/systemd"
  install -m 644 $here/tern.service $here/tern-backup.service $here/tern-backup.timer $here/tern-log-archive.service $here/tern.properties "$work/tar/systemd"
  mv "$work/tar" "$work/tern-$version"
  $here/archive.sh "$1" -C "$work" "tern-$version"
}

# The manual page, with the commands that the help lists.
man_page() {
  tern --help | sed -n '/^Commands:/,/^$/ { s/-/\\-/g; s/^  \([a-z][a-z]*\)  */.TP\
.B \1\
/p; s/^   *//p; }' >"$work/commands"
  sed -e "s/@VERSION@/$version/" -e "/^.SH COMMANDS/r $work/commands" $here/debian/tern.1
}

make_deb() {
  tree=$work/debian
  for folder in DEBIAN etc/tern lib/systemd/system usr/bin usr/lib usr/share/doc/tern usr/share/man/man1 usr/share/bash-completion/completions; do mkdir -p "$tree/$folder"; done
  mv "$work/deb" "$tree/usr/lib/tern"
  ln -s ../lib/tern/bin/tern "$tree/usr/bin/tern"
  install -m 644 $here/README.txt "$tree/usr/share/doc/tern"
  copy_manual "$tree/usr/share/doc/tern"
  man_page | gzip -9n >"$tree/usr/share/man/man1/tern.1.gz"
  tern completion >"$tree/usr/share/bash-completion/completions/tern"
  echo 'The files named here are in /usr/lib/tern/licences.' |
    cat - "$tree/usr/lib/tern/licences/INDEX.txt" >"$tree/usr/share/doc/tern/copyright"
  for unit in tern.service tern-backup.service tern-backup.timer tern-log-archive.service; do
    sed 's,/opt/tern/bin,/usr/bin,' "$here/$unit" >"$tree/lib/systemd/system/$unit"
  done
  install -m 644 $here/tern.properties "$tree/etc/tern"
  bytes=$(find "$tree" -type f -exec cat {} + | wc -c)
  email=${DEBEMAIL:-$(git log -1 --format=%ce 2>/dev/null || echo root@localhost)}
  sed "s/@VERSION@/$version/; s/@KIBIBYTES@/$((bytes / 1024))/; s/@EMAIL@/$email/" $here/debian/control >"$tree/DEBIAN/control"
  install -m 644 $here/debian/conffiles "$tree/DEBIAN"
  install -m 755 $here/debian/postinst $here/debian/prerm $here/debian/postrm "$tree/DEBIAN"
  # Jars are packed already: xz would take much longer for little.
  dpkg-deb --root-owner-group -Zgzip -z6 --build "$tree" "$1" >/dev/null
}

make_image() {
  # The AOT cache in it knows the times of its jars.
  (unset SOURCE_DATE_EPOCH && deploy/image/tar.sh "$work/image.tar" "tern:$version")
  gzip -n <"$work/image.tar" >"$1"
}

[ -f broker-server/node/target/tern.jar ] || fail "not built yet; run make package"
version=$(tern --version)
version=${version#tern }
export SOURCE_DATE_EPOCH="${SOURCE_DATE_EPOCH:-$(git log -1 --format=%ct 2>/dev/null || date +%s)}"
if [ $# = 0 ]; then
  set -- jar tar
  if has dpkg-deb; then set -- "$@" deb; else say "No Debian package: it needs dpkg-deb."; fi
  if has buildah; then set -- "$@" image; else say "No image: it needs buildah."; fi
fi
for kind; do file_of "$kind" >/dev/null; done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 1' HUP INT TERM

say "Laying out the files of: $*"
"$jdk/bin/java" -XX:TieredStopAtLevel=1 -XX:+NeverActAsServerClassMachine -Xmx1g $here/packer/Packer.java "$work" "$@"
for kind; do
  file=$(file_of "$kind")
  say "Making $dist/$file"
  "make_$kind" "$work/$file"
  mv "$work/$file" "$dist"
  # After each, so that the sums are right when a later one fails.
  (cd "$dist" && if has sha256sum; then sha256sum tern[-_]*.*; else shasum -a 256 tern[-_]*.*; fi >SHA256SUMS)
done
