//! Carries out the entries of the menu *More*.

use crate::browser::{call_tool, save};
use crate::console;
use crate::context::RunContext;
use crate::dialogs::{embed, export, import_cluster, real_kafka, sizing};
use crate::views::drawing::file;
use gloo::file::Blob;
use partitura_run::headless::export::ExportFormat;
use partitura_scene::menu::more::MoreEntry;
use yew::platform::spawn_local;

/// Carries out an entry of the menu *More*.
pub(super) fn choose(context: &RunContext, entry: MoreEntry) {
    let id = context.read().playback.run().scenario().id.clone();
    match entry {
        MoreEntry::Present => crate::slides::toggle(context),
        MoreEntry::Sizing => sizing::open(context),
        MoreEntry::Cluster => import_cluster::open(context),
        MoreEntry::RealKafka => real_kafka::open(context),
        MoreEntry::Console => console::open(context),
        MoreEntry::Print => super::paper::print(),
        MoreEntry::Embed => embed::copy(context),
        MoreEntry::CopyPicture => spawn_local(copy_picture(context.clone())),
        MoreEntry::Svg => spawn_local(save_svg(context.clone(), format!("{id}.svg"))),
        MoreEntry::Png => spawn_local(save_png(context.clone(), format!("{id}.png"))),
        MoreEntry::Metrics => export::start(context, ExportFormat::Metrics),
        MoreEntry::Trace => export::start(context, ExportFormat::Trace),
        MoreEntry::Page => spawn_local(save_page(context.clone())),
    }
}

async fn copy_picture(context: RunContext) {
    context.say(match file::copy(file::svg(&context)).await {
        true => "Picture copied.",
        false => "The browser does not allow copying. Download the picture instead.",
    });
}

async fn save_svg(context: RunContext, name: String) {
    save(&name, "image/svg+xml", &*file::svg(&context).await);
}

async fn save_png(context: RunContext, name: String) {
    match file::png(file::svg(&context).await).await {
        Ok(png) => save(&name, "image/png", Blob::from(png)),
        Err(problem) => context.say(problem),
    }
}

async fn save_page(context: RunContext) {
    const NAME: &str = "partitura.html";
    match call_tool("export/single-file", "pack", &[]).await {
        Ok(page) => {
            match page.as_string() {
                Some(text) => save(NAME, "text/html", &*text),
                None => save(NAME, "text/html", Blob::from(web_sys::Blob::from(page))),
            }
            context.say(format!("Saved as {NAME}. It has all lessons, and needs no network."));
        }
        Err(problem) => context.say(problem),
    }
}
