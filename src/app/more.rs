//! Carries out the entries of the menu *More*.

use crate::browser::{call_tool, save};
use crate::console;
use crate::context::RunContext;
use crate::dialogs::{embed, export, real_kafka, run_script, sizing, your_cluster};
use partitura_run::export::ExportFormat;
use partitura_scene::menu::more::MoreEntry;
use yew::platform::spawn_local;

pub(super) fn choose(context: &RunContext, entry: MoreEntry) {
    let id = context.read().playback.run().scenario().id.clone();
    match entry {
        MoreEntry::Present => crate::slides::toggle(context),
        MoreEntry::Sizing => sizing::open(context),
        MoreEntry::Cluster => your_cluster::open(context),
        MoreEntry::RealKafka => real_kafka::open(context),
        MoreEntry::Console => console::open(context),
        MoreEntry::Print => super::paper::print(),
        MoreEntry::Embed => embed::copy(context),
        MoreEntry::CopyPicture => run_script(context, "export/picture", "copy", Vec::new()),
        MoreEntry::Svg => save_made(context, ["export/picture", "svg"], format!("{id}.svg"), "image/svg+xml"),
        MoreEntry::Png => save_made(context, ["export/picture", "png"], format!("{id}.png"), "image/png"),
        MoreEntry::Figures => export::start(context, ExportFormat::Figures),
        MoreEntry::Trace => export::start(context, ExportFormat::Trace),
        MoreEntry::Page => save_made(
            context,
            ["export/single-file", "pack"],
            SINGLE_FILE.to_owned(),
            "text/html",
        ),
    }
}

const SINGLE_FILE: &str = "partitura.html";

/// Saves what a function of a script returns: a text, or a Blob.
fn save_made(context: &RunContext, [script, function]: [&'static str; 2], name: String, media_type: &'static str) {
    let context = context.clone();
    spawn_local(async move {
        let made = match call_tool(script, function, &[]).await {
            Ok(made) => made,
            Err(problem) => return context.say(problem),
        };
        match made.as_string() {
            Some(text) => save(&name, media_type, &*text),
            None => save(&name, media_type, gloo::file::Blob::from(web_sys::Blob::from(made))),
        }
        if name == SINGLE_FILE {
            context.say(format!("Saved as {name}. It has all lessons, and needs no network."));
        }
    });
}
