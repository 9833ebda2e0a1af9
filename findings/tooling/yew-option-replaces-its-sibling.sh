#!/usr/bin/env bash
# Yew 0.23.0: when `{ an_option }` in `html!` goes from None to Some, the element before it is made again.
#
# A block is flattened into the list of children, so None is no child, and Some is one. Children without keys are
# matched from the end of the list. So the new child is matched with its older sibling, and the sibling loses its node,
# its focus and its state. With `if let Some(…)` the list has a place for it in both cases, and the sibling stays.
#
# Output seen: "block: replaced", "if let: kept".
#
# Needs cargo with the target wasm32-unknown-unknown, and npm.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
mkdir src
cat > Cargo.toml <<'END'
[package]
name = "sibling"
edition = "2024"

[dependencies]
yew = { version = "=0.23.0", features = ["csr"] }
wasm-bindgen = "=0.2.128"

[profile.dev]
debug = false
END
cat > src/main.rs <<'END'
use yew::prelude::*;

#[component]
fn Page() -> Html {
    let is_shown = use_state(|| false);
    let tip = is_shown.then(|| html! { <p>{ "tip" }</p> });
    html! {
        <main onclick={move |_| is_shown.set(true)}>
            <div id="block"><input />{ tip.clone() }</div>
            <div id="if-let"><input />if let Some(tip) = tip { { tip } }</div>
        </main>
    }
}

fn main() {
    yew::Renderer::<Page>::new().render();
}
END
cat > look.cjs <<'END'
require("global-jsdom")();
globalThis.self = window;
require("./out/sibling.js");
const drawn = () => new Promise((done) => setTimeout(done, 200));
const fields = () => ["block", "if-let"].map((id) => document.querySelector(`#${id} input`));
drawn().then(async () => {
  const before = fields();
  document.querySelector("main").click();
  await drawn();
  if (document.querySelectorAll("p").length !== 2) throw new Error("The tips did not appear.");
  const [block, ifLet] = fields().map((field, place) => (field === before[place] ? "kept" : "replaced"));
  console.log(`block: ${block}\nif let: ${ifLet}`);
  process.exit();
});
END
cargo install --quiet --debug --locked --root tools --bin wasm-bindgen wasm-bindgen-cli@0.2.128
cargo build --quiet --target wasm32-unknown-unknown
tools/bin/wasm-bindgen --target nodejs --out-dir out target/wasm32-unknown-unknown/debug/sibling.wasm
npm install --silent --no-save --ignore-scripts jsdom@24.1.3 global-jsdom@24.0.0

printed=$(node look.cjs)
echo "$printed"
[[ $printed == $'block: replaced\nif let: kept' ]]
