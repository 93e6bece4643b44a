#!/bin/sh
# Fills an empty folder with what deploy/Dockerfile copies, at the same paths as in the checkout, but with the licences
# and without the libraries that an image for this machine's processor does not need:
#   deploy/image/context.sh /absolute/folder
set -eu
umask 022
folder=${1:?the folder to fill}
cd "$(dirname "$0")/../.."
node=broker-server/node
mkdir -p "$folder/$node/src/main/launch" "$folder/deploy/image"
deploy/local/with-jdk.sh java -XX:TieredStopAtLevel=1 -XX:+NeverActAsServerClassMachine deploy/package/packer/Packer.java "$folder" image
mv "$folder/image" "$folder/$node/target"
for legal in licences LICENSE README.txt; do mv "$folder/$node/target/$legal" "$folder/$node/target/lib"; done
install -m 644 $node/src/main/launch/*.options "$folder/$node/src/main/launch"
install -m 755 deploy/image/tern "$folder/deploy/image"
cp -R deploy/image/data "$folder/deploy/image"
cp deploy/Dockerfile "$folder"
