//! The Web Worker, which plays runs without a picture. `src/worker` is the page's side of it.
//!
//! **Invariant:** it uses no other module of the app, so that a change to the app does not build it again.

#[path = "../worker/actor.rs"]
mod actor;

use gloo::worker::Registrable;

fn main() {
    actor::JobActor::registrar().register();
}
