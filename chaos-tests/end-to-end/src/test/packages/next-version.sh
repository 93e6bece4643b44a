#!/bin/sh
# Wraps the packages in a folder again under a higher number, to have something to upgrade to.
#   next-version.sh FOLDER VERSION NEXT
set -eu
cd "$1"
ln "tern-$2.jar" "tern-$3.jar"
tar -xf "tern-$2.tar.gz"
mv "tern-$2" "tern-$3"
tar -cf "tern-$3.tar.gz" "tern-$3"
dpkg-deb --raw-extract "tern_$2_all.deb" tree
sed -i "s/^Version: .*/Version: $3/" tree/DEBIAN/control
dpkg-deb -Znone --build tree "tern_$3_all.deb"
rm -r tree "tern-$3"
