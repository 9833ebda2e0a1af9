//! Carries out the entries of the menu *More*, and adds the parts that only paper has.

use super::{App, Msg, address};
use crate::browser::{call_tool, save};
use crate::compare::table::TablePart;
use crate::components::theme::Theme;
use gloo::events::EventListener;
use partitura_run::Side;
use partitura_run::export::{Export, ExportFormat};
use partitura_run::format::moment;
use partitura_run::playback::Playback;
use partitura_scene::compare::table::Comparison;
use partitura_scene::menu::more::MoreEntry;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen::closure::Closure;
use web_sys::js_sys::Array;
use yew::platform::spawn_local;
use yew::{Context, Html, html};

/// Reports when the browser starts and ends printing, for as long as the page is open.
pub(super) fn watch_printing(ctx: &Context<App>) {
    for (event, is_printing) in [("beforeprint", true), ("afterprint", false)] {
        let link = ctx.link().clone();
        let report = move |_: &_| link.send_message(Msg::Printing(is_printing));
        EventListener::new(&gloo::utils::window(), event, report).forget();
    }
}

/// Calls a tool, and shows the sentence that it returns or throws.
fn call(ctx: &Context<App>, tool: &'static str, function: &'static str, arguments: Vec<JsValue>) {
    let link = ctx.link().clone();
    spawn_local(async move {
        let outcome = call_tool(tool, function, &arguments).await;
        if let Some(text) = outcome.map_or_else(Some, |said| said.as_string()) {
            link.send_message(Msg::Outcome(text));
        }
    });
}

/// Saves what a script returns: a text, or a Blob.
fn save_made(ctx: &Context<App>, script: &'static str, function: &'static str, name: String, media_type: &'static str) {
    let link = ctx.link().clone();
    spawn_local(async move {
        match call_tool(script, function, &[]).await {
            Ok(made) => match made.as_string() {
                Some(text) => save(&name, media_type, &*text),
                None => save(&name, media_type, gloo::file::Blob::from(web_sys::Blob::from(made))),
            },
            Err(problem) => link.send_message(Msg::Outcome(problem)),
        }
    });
}

impl App {
    pub(super) fn more_entry(&mut self, ctx: &Context<Self>, more_entry: MoreEntry) {
        let id = self.playback.borrow().run().scenario().id.clone();
        let mut outcome = Ok(());
        match more_entry {
            MoreEntry::Present => self.present(ctx),
            MoreEntry::Sizing => call(ctx, "tools/sizing", "open", self.sizing_inputs()),
            MoreEntry::Cluster => call(ctx, "tools/cluster", "open", Vec::new()),
            MoreEntry::Console => self.open_console(ctx),
            MoreEntry::Print => call(ctx, "tools/export", "printPage", Vec::new()),
            MoreEntry::Embed => outcome = self.embed(ctx),
            MoreEntry::CopyPicture => call(ctx, "export/picture", "copy", Vec::new()),
            MoreEntry::Svg => save_made(ctx, "export/picture", "svg", format!("{id}.svg"), "image/svg+xml"),
            MoreEntry::Png => save_made(ctx, "export/picture", "png", format!("{id}.png"), "image/png"),
            MoreEntry::Figures => outcome = self.export(ctx, ExportFormat::Figures, "csv"),
            MoreEntry::Trace => outcome = self.export(ctx, ExportFormat::Trace, "jsonl"),
            MoreEntry::Page => save_made(
                ctx,
                "export/single-file",
                "pack",
                "partitura.html".to_owned(),
                "text/html",
            ),
        }
        if let Err(problem) = outcome {
            self.say(ctx, format!("That did not work: {problem}."));
        }
    }

    /// What the calculator takes from the run, in the order of the arguments of `open` in `static/tools/sizing.js`.
    fn sizing_inputs(&self) -> Vec<JsValue> {
        let playback = self.playback.borrow();
        let shown = playback.run().focus();
        let (topic, consumer) = (shown.topic(), &shown.group().consumer);
        let inputs = [
            shown.rate().into(),
            topic.workload.value_bytes.into(),
            topic.replication_factor.into(),
            shown.groups().count() as u64,
            consumer.processing_us,
            topic.log.retention.0.unwrap_or(0),
        ];
        inputs.map(|number: u64| JsValue::from_f64(number as f64)).into()
    }

    fn embed(&self, ctx: &Context<Self>) -> Result<(), String> {
        let playback = self.playback.borrow();
        let mut link = address::link(&playback, self.place());
        // Without its moment, a step opens with its question.
        link.at_us = link.at_us.filter(|_| self.look.lab);
        let fragment = format!("#{}", link.to_fragment().map_err(|problem| problem.to_string())?);
        let title = playback.run().scenario().title.as_str();
        call(
            ctx,
            "tools/export",
            "copyEmbedCode",
            vec![fragment.into(), title.into()],
        );
        Ok(())
    }

    /// Saves a file for each run.
    fn export(&self, ctx: &Context<Self>, format: ExportFormat, ending: &str) -> Result<(), String> {
        let playback = self.playback.borrow();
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
        call(ctx, "tools/export", "saveFiles", files);
        Ok(())
    }

    /// Paper is white, whatever the theme is.
    pub(super) fn set_printing(&mut self, is_printing: bool) {
        self.look.is_printing = is_printing;
        if is_printing { Theme::Light } else { self.look.theme }.apply();
    }

    /// Title, step and figures, which `static/css/print.css` puts around the picture.
    pub(super) fn paper(&self, ctx: &Context<Self>, playback: &Playback) -> Html {
        if !self.look.is_printing || !self.look.view_id.is_of_the_run() {
            return Html::default();
        }
        let (run, scenario) = (playback.run(), playback.run().scenario());
        let table = Comparison::of(run, playback.runs().or_left(Side::Right));
        html! {
            <div class={if playback.is_comparing() { "paper" } else { "paper of-one" }}>
                <h1>
                    { scenario.question.as_ref().unwrap_or(&scenario.title) }
                    <small>{ "Partitura · " }{ moment(run.now()) }</small>
                </h1>
                <div class="paper-step">{ self.task_part() }{ self.text(ctx, playback) }</div>
                <TablePart table={Rc::new(table)} />
            </div>
        }
    }
}
