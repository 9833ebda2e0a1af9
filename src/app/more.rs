//! Carries out the entries of the menu *More*.

use crate::browser::{call_tool, save};
use crate::console;
use crate::context::RunContext;
use crate::dialogs::{run_script, sizing, your_cluster};
use partitura_run::export::{Export, ExportFormat};
use partitura_scene::menu::more::MoreEntry;
use wasm_bindgen::JsValue;
use wasm_bindgen::closure::Closure;
use web_sys::js_sys::Array;
use yew::platform::spawn_local;

pub(super) fn choose(context: &RunContext, entry: MoreEntry) {
    let id = context.read().playback.run().scenario().id.clone();
    let mut outcome = Ok(());
    match entry {
        MoreEntry::Present => crate::slides::toggle(context),
        MoreEntry::Sizing => sizing::open(context),
        MoreEntry::Cluster => your_cluster::open(context),
        MoreEntry::Console => console::open(context),
        MoreEntry::Print => run_script(context, "tools/export", "printPage", Vec::new()),
        MoreEntry::Embed => outcome = embed(context),
        MoreEntry::CopyPicture => run_script(context, "export/picture", "copy", Vec::new()),
        MoreEntry::Svg => save_made(context, ["export/picture", "svg"], format!("{id}.svg"), "image/svg+xml"),
        MoreEntry::Png => save_made(context, ["export/picture", "png"], format!("{id}.png"), "image/png"),
        MoreEntry::Figures => outcome = export(context, ExportFormat::Figures, "csv"),
        MoreEntry::Trace => outcome = export(context, ExportFormat::Trace, "jsonl"),
        MoreEntry::Page => save_made(
            context,
            ["export/single-file", "pack"],
            SINGLE_FILE.to_owned(),
            "text/html",
        ),
    }
    if let Err(problem) = outcome {
        context.say(format!("That did not work: {problem}."));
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

fn embed(context: &RunContext) -> Result<(), String> {
    let page = context.read();
    let mut link = page.link();
    // Without its moment, a step opens with its question.
    link.at_us = link.at_us.filter(|_| page.layout.is_lab);
    let fragment = format!("#{}", link.to_fragment().map_err(|problem| problem.to_string())?);
    let title = page.playback.run().scenario().title.as_str();
    run_script(
        context,
        "tools/export",
        "copyEmbedCode",
        vec![fragment.into(), title.into()],
    );
    Ok(())
}

/// Saves a file for each run.
fn export(context: &RunContext, format: ExportFormat, ending: &str) -> Result<(), String> {
    let playback = &context.read().playback;
    let mut files = Vec::new();
    for (side, run) in playback.runs().iter() {
        let id = &run.scenario().id;
        let name = match playback.is_comparing() {
            true => format!("{id}-{}.{ending}", side.word()),
            false => format!("{id}.{ending}"),
        };
        let mut export = Export::of(run, playback.furthest(), format)?;
        let next = Closure::<dyn FnMut() -> JsValue>::new(move || match export.piece() {
            Some(text) => Array::of2(&text.into(), &export.progress().into()).into(),
            None => JsValue::NULL,
        });
        files.push(Array::of2(&name.into(), &next.into_js_value()).into());
    }
    run_script(context, "tools/export", "saveFiles", files);
    Ok(())
}
