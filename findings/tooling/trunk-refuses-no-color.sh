#!/usr/bin/env bash
# Trunk 0.21.14: with NO_COLOR=1 in the environment, no command runs.
#
# By convention, any text in NO_COLOR switches colours off, and 1 is the usual one. Trunk takes the variable for the
# value of its flag --no-color, which must be true or false. The message names a flag that was never typed.
#
# Output seen: "error: invalid value '1' for '--no-color'".
#
# Needs micromamba.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
micromamba create --quiet --yes --prefix "$folder/env" --channel conda-forge trunk=0.21.14 >/dev/null
echo '<!doctype html><html><head></head><body></body></html>' > index.html
touch Trunk.toml
build() { NO_COLOR=$1 env/bin/trunk --skip-version-check build 2>&1; }

build true | tail -n 1
test -f dist/index.html

if printed=$(build 1); then
  echo "Trunk now accepts NO_COLOR=1."
  exit 1
fi
echo "$printed"
[[ $printed == *"invalid value '1' for '--no-color'"* ]]
