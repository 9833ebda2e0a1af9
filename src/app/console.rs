//! The console on the page. `static/tools/console.js` draws it, and the crate `console` runs its commands.

use super::{App, Msg, address};
use crate::browser::call_tool;
use gloo::events::EventListener;
use partitura_console::{Run as TerminalRun, Terminal};
use partitura_engine::base::Micros;
use partitura_engine::sim::{Command, Selection, World};
use partitura_lesson::Speed;
use partitura_run::Plan;
use partitura_run::intent::Intent;
use partitura_run::playback::{Answer, Playback};
use partitura_run::turns::DuePart;
use partitura_run::view_id::PagePlace;
use wasm_bindgen::JsValue;
use wasm_bindgen::closure::Closure;
use web_sys::js_sys::Array;
use yew::Context;
use yew::platform::spawn_local;

#[derive(Default)]
pub(super) struct Console {
    terminal: Terminal,
    /// The run as the running command last saw it.
    seen: Option<(Micros, Plan)>,
    prompt: &'static str,
}

/// The left run of the playback, for one call of the terminal.
struct OnPlayback<'d> {
    playback: &'d mut Playback,
    place: PagePlace,
    has_acted: bool,
    wanted: Option<Selection>,
}

impl TerminalRun for OnPlayback<'_> {
    fn world(&self) -> &World {
        self.playback.run().world()
    }

    fn act(&mut self, command: Command) -> Result<(), String> {
        self.has_acted = true;
        match self.playback.execute(Intent::Act(command)) {
            Answer::Refused(why) => Err(why),
            Answer::Done | Answer::Said(_) => Ok(()),
        }
    }

    fn show(&mut self, topic: &str, group: Option<&str>) {
        let (setup, shown) = (self.world().setup(), self.playback.run().focus());
        let group = group.filter(|group| setup.find_group(group).is_some());
        let is_shown = shown.topic().name == topic && group.is_none_or(|group| shown.group().name() == group);
        if setup.find_topic(topic).is_some() && !is_shown {
            let (topic, group) = (Some(topic.to_owned()), group.map(str::to_owned));
            self.wanted = Some(Selection { topic, group });
        }
    }

    fn link(&self) -> Result<String, String> {
        let fragment = address::link(self.playback, self.place.clone()).to_fragment();
        let fragment = fragment.map_err(|why| format!("There is no link: {why}."))?;
        let here = gloo::utils::window().location().href().unwrap_or_default();
        Ok(format!("{}#{fragment}", here.split('#').next().unwrap_or_default()))
    }
}

/// `static/boot.js` asks for the console with this event.
pub(super) fn listen(ctx: &Context<App>) {
    let link = ctx.link().clone();
    let open = move |_: &_| link.send_message(Msg::Console("open".to_owned(), String::new(), String::new()));
    EventListener::new(&gloo::utils::window(), "console", open).forget();
}

fn tell(ctx: &Context<App>, function: &'static str, arguments: Vec<JsValue>) {
    let link = ctx.link().clone();
    spawn_local(async move {
        if let Err(problem) = call_tool("tools/console", function, &arguments).await {
            link.send_message(Msg::Outcome(problem));
        }
    });
}

impl App {
    /// Takes an input of the script: `line`, `tab`, `interrupt`, `end` (of the input), or a `file` with its name.
    pub(super) fn console_input(&mut self, ctx: &Context<Self>, kind: &str, text: &str, name: &str) {
        let terminal = &mut self.console.terminal;
        match kind {
            "open" => return self.open_console(ctx),
            "line" => terminal.enter(text),
            "end" => terminal.end_input(),
            "file" => terminal.write_file(name, text.to_owned()),
            "tab" => {
                let completion = terminal.complete(text, self.playback.borrow().run().world());
                return tell(
                    ctx,
                    "complete",
                    vec![
                        text.into(),
                        completion.line.into(),
                        completion.choices.join("  ").into(),
                    ],
                );
            }
            _ => {}
        }
        self.run_console(ctx, kind == "interrupt");
        // A command that waits needs the time of the run.
        if self.console.terminal.is_busy() && !self.playback.borrow().is_playing() {
            self.want(ctx, Intent::TogglePlay);
        }
    }

    /// A cluster behind a terminal runs in real time.
    pub(super) fn open_console(&mut self, ctx: &Context<Self>) {
        self.open_lab();
        (self.look.reader_folded, self.look.panel_folded) = (true, true);
        self.want(ctx, Intent::Speed(Speed::Permille(1_000)));
        if !self.playback.borrow().is_playing() {
            self.want(ctx, Intent::TogglePlay);
        }
        let link = ctx.link().clone();
        let send = Closure::<dyn Fn(String, String, String)>::new(move |kind, text, name| {
            link.send_message(Msg::Console(kind, text, name));
        });
        let topic = self.playback.borrow().run().focus().topic().name.as_str().into();
        tell(ctx, "open", vec![send.into_js_value(), topic]);
    }

    /// Lets the running command continue. Does nothing on the way to another moment.
    pub(super) fn continue_console(&mut self, ctx: &Context<Self>) {
        if self.console.terminal.is_running() || self.console.terminal.is_busy() {
            self.run_console(ctx, false);
        }
    }

    fn run_console(&mut self, ctx: &Context<Self>, is_interrupted: bool) {
        let (place, console, mut playback) = (self.place(), &mut self.console, self.playback.borrow_mut());
        if playback.seek().is_some() {
            return;
        }
        let (now, plan) = (playback.run().now(), playback.run().plan());
        let has_left =
            |(at_us, seen): &(Micros, Plan)| now < *at_us || plan.parts_from(seen).is_some_and(|from| from < *at_us);
        if self.look.at_start || console.seen.as_ref().is_some_and(has_left) {
            console.terminal.abandon();
        }
        let mut run = OnPlayback {
            playback: &mut playback,
            place,
            has_acted: false,
            wanted: None,
        };
        if is_interrupted {
            console.terminal.interrupt(&mut run);
        }
        console.terminal.poll(&mut run);
        let OnPlayback { has_acted, wanted, .. } = run;
        console.seen = console
            .terminal
            .is_running()
            .then(|| (now, playback.run().plan().clone()));
        drop(playback);
        let (output, prompt) = (console.terminal.take_output(), console.terminal.prompt());
        if std::mem::replace(&mut console.prompt, prompt) != prompt || !output.is_empty() {
            let parts = output
                .into_iter()
                .map(|(stream, text)| Array::of2(&(stream as u8).into(), &text.into()));
            let topic = self.playback.borrow().run().focus().topic().name.clone();
            let topic = wanted.as_ref().and_then(|wanted| wanted.topic.clone()).unwrap_or(topic);
            tell(
                ctx,
                "print",
                vec![parts.collect::<Array>().into(), prompt.into(), topic.into()],
            );
        }
        if let Some(selection) = wanted {
            self.want(ctx, Intent::Show(selection));
        }
        if has_acted {
            self.open_lab();
            self.touched = true;
            self.refresh(DuePart::All);
            self.write_soon(ctx);
        }
    }
}
