#!/bin/sh
# Writes a compressed tar file that does not depend on the order, times or owners of the files, if tar is GNU tar.
#   SOURCE_DATE_EPOCH=... archive.sh FILE [ARGUMENT OF TAR...]
set -eu
file=$1
shift
case $(tar --version) in
  *GNU*) set -- --format=gnu --sort=name "--mtime=@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --mode=a-s "$@" ;;
  *) set -- --uid 0 --gid 0 --no-xattrs "$@" ;;
esac
COPYFILE_DISABLE=1 tar -c -f "$file.plain" --numeric-owner "$@"
gzip -n <"$file.plain" >"$file"
rm "$file.plain"
