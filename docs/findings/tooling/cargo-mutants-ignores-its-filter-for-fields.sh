#!/usr/bin/env bash
# cargo-mutants 27.1.0: --re and --exclude-re have no effect on the changes that delete a field of a struct.
#
# All other changes are filtered by their names. So a sample that is chosen by name also has each deleted field of the
# whole crate, and a change of that kind cannot be left out.
#
# Output seen: with a pattern that matches nothing, and with one that excludes all, the list still has
# "delete field partitions from struct Topic expression in orders".
#
# Needs cargo. It builds cargo-mutants, which takes some minutes.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
cargo install --quiet --locked --root tools cargo-mutants@27.1.0
cargo new --quiet --lib --vcs none topics
cd topics
cat > src/lib.rs <<'RUST'
#[derive(Default)]
pub struct Topic {
    pub partitions: u32,
    pub replicas: u32,
}

pub fn orders() -> Topic {
    Topic { partitions: 6, ..Default::default() }
}
RUST
list() { ../tools/bin/cargo-mutants mutants --list --colors=never "$@"; }

[[ $(list | wc -l) == 2 ]]
for filter in --re=nothing --exclude-re=.; do
  seen=$(list "$filter")
  echo "$filter: $seen"
  [[ $seen == "src/lib.rs:8:13: delete field partitions from struct Topic expression in orders" ]]
done
