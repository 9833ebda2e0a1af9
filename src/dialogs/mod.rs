//! The dialogs. Each has a folder with its name on the screen.

pub mod embed;
pub mod export;
pub mod legend;
pub mod real_kafka;
pub mod share;
pub mod sizing;
pub mod your_cluster;

use crate::browser::call_tool;
use crate::context::RunContext;
use wasm_bindgen::JsValue;
use yew::platform::spawn_local;

/// Calls a function of a script, and shows the sentence that it returns or throws.
pub fn run_script(context: &RunContext, script: &'static str, function: &'static str, arguments: Vec<JsValue>) {
    let context = context.clone();
    spawn_local(async move {
        let outcome = call_tool(script, function, &arguments).await;
        if let Some(text) = outcome.map_or_else(Some, |said| said.as_string()) {
            context.say(text);
        }
    });
}
