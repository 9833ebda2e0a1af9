#!/usr/bin/env bash
# Trunk 0.21.14: `--minify` leaves a module as it is if it ends with `export { … as default }`.
#
# That is valid JavaScript, and it is how the glue of wasm-bindgen 0.2.128 ends, which is the script of each Trunk app.
# The build succeeds with a warning that names no file. The same module with `export default` is minified.
#
# Output seen: "Failed to minify JS: RequiredTokenNotFound(Identifier) [token=Some(KeywordDefault)]".
#
# Needs micromamba.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
micromamba create --quiet --yes --prefix "$folder/env" --channel conda-forge trunk=0.21.14 >/dev/null
touch Trunk.toml
echo '<!doctype html><html><head><script data-trunk type="module" src="glue.js"></script></head><body></body></html>' > index.html

build() {
  printf '// a comment\nfunction init() {\n  return 1;\n}\n%s\n' "$1" > glue.js
  NO_COLOR=true env/bin/trunk --skip-version-check build --release --minify 2>&1
}

build 'export default init;' >/dev/null
if grep -q 'a comment' dist/glue-*.js; then
  echo "Trunk minifies nothing."
  exit 1
fi

build 'export { init as default };' > printed.txt
grep 'Failed to minify JS' printed.txt
cmp glue.js dist/glue-*.js
echo "The built file is the source, byte for byte."
