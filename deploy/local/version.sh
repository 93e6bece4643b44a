#!/bin/sh
# Prints the version of this checkout, which is the property "revision" of the root POM.
sed -n 's,^ *<revision>\(.*\)</revision>$,\1,p' "$(dirname "$0")/../../pom.xml" | grep .
