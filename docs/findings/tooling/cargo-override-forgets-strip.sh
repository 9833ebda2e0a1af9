#!/usr/bin/env bash
# Cargo 1.95.0: a package's override of a profile inherits all settings of that profile but `strip`.
#
# An override that only sets `opt-level` brings the symbols back, without a warning. `codegen-units` stays.
#
# Output seen: "codegen-units=1 strip=symbols", and with the override "codegen-units=1 strip=debuginfo".
#
# Needs cargo 1.95.0.
set -euo pipefail

[[ $(cargo --version) == "cargo 1.95.0 "* ]] || { echo "This needs cargo 1.95.0."; exit 2; }
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
cargo init --quiet --vcs none --name small
flags() { cargo build --release --verbose 2>&1 | grep -oE '(codegen-units|strip)=[a-z0-9]+' | xargs; }

printf '[profile.release]\nstrip = "symbols"\ncodegen-units = 1\n' >> Cargo.toml
plain=$(flags)
printf '[profile.release.package.small]\nopt-level = "z"\n' >> Cargo.toml
overridden=$(flags)
echo "$plain; with the override: $overridden"
[[ $plain == "codegen-units=1 strip=symbols" && $overridden == "codegen-units=1 strip=debuginfo" ]]
