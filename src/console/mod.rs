//! The console on the page. `static/tools/console.js` draws it, and the crate `console` runs its commands.

use crate::browser::call_tool;
use crate::context::{Pace, PageState, RunContext, use_run};
use gloo::events::EventListener;
use partitura_console::{Run as TerminalRun, Terminal};
use partitura_engine::base::Micros;
use partitura_engine::sim::{Command, Selection, World};
use partitura_lesson::Speed;
use partitura_run::Plan;
use partitura_run::intent::Intent;
use partitura_run::playback::Answer;
use partitura_run::turns::DuePart;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen::closure::Closure;
use web_sys::js_sys::Array;
use yew::platform::spawn_local;
use yew::prelude::*;

#[derive(Default)]
struct Shell {
    terminal: Terminal,
    /// The run as the running command last saw it.
    seen: Option<(Micros, Plan)>,
    prompt: &'static str,
}

/// The left run of the playback, for one call of the terminal.
struct OnPlayback<'d> {
    page: &'d mut PageState,
    has_acted: bool,
    wanted: Option<Selection>,
}

impl TerminalRun for OnPlayback<'_> {
    fn world(&self) -> &World {
        self.page.playback.run().world()
    }

    fn act(&mut self, command: Command) -> Result<(), String> {
        self.has_acted = true;
        match self.page.playback.execute(Intent::Act(command)) {
            Answer::Refused(why) => Err(why),
            Answer::Done | Answer::Said(_) => Ok(()),
        }
    }

    fn show(&mut self, topic: &str, group: Option<&str>) {
        let (setup, shown) = (self.world().setup(), self.page.playback.run().focus());
        let group = group.filter(|group| setup.find_group(group).is_some());
        let is_shown = shown.topic().name == topic && group.is_none_or(|group| shown.group().name() == group);
        if setup.find_topic(topic).is_some() && !is_shown {
            let (topic, group) = (Some(topic.to_owned()), group.map(str::to_owned));
            self.wanted = Some(Selection { topic, group });
        }
    }

    fn link(&self) -> Result<String, String> {
        let fragment = self.page.link().to_fragment();
        let fragment = fragment.map_err(|why| format!("There is no link: {why}."))?;
        let here = gloo::utils::window().location().href().unwrap_or_default();
        Ok(format!("{}#{fragment}", here.split('#').next().unwrap_or_default()))
    }
}

/// Opens the console.
pub fn open(_: &RunContext) {
    crate::browser::announce("console");
}

/// Draws nothing: it connects the script of the console with the run.
#[component]
pub fn Console() -> Html {
    let context = use_run(Pace::Controls);
    let shell = use_mut_ref(Shell::default);
    use_effect_with(context.clone(), {
        let shell = shell.clone();
        move |context| {
            let context = context.clone();
            let listener = EventListener::new(&gloo::utils::window(), "console", move |_| start(&context, &shell));
            move || drop(listener)
        }
    });
    use_effect(move || {
        let shell = &mut shell.borrow_mut();
        if shell.terminal.is_running() || shell.terminal.is_busy() {
            shell.run(&context, false);
        }
    });
    Html::default()
}

/// A cluster behind a terminal runs in real time.
fn start(context: &RunContext, shell: &Rc<RefCell<Shell>>) {
    let topic = context.change(|page| {
        page.open_lab();
        (page.layout.is_text_folded, page.layout.is_panel_folded) = (true, true);
        page.execute(Intent::Speed(Speed::Permille(1_000)));
        page.play();
        page.playback.run().focus().topic().name.clone()
    });
    let (receiver, shell) = (context.clone(), shell.clone());
    let send = Closure::<dyn Fn(String, String, String)>::new(move |kind: String, text: String, name: String| {
        shell.borrow_mut().input(&receiver, &kind, &text, &name);
    });
    tell(context, "open", vec![send.into_js_value(), topic.into()]);
}

fn tell(context: &RunContext, function: &'static str, arguments: Vec<JsValue>) {
    let context = context.clone();
    spawn_local(async move {
        if let Err(problem) = call_tool("tools/console", function, &arguments).await {
            context.say(problem);
        }
    });
}

impl Shell {
    /// Takes an input of the script: `line`, `tab`, `interrupt`, `end` (of the input), or a `file` with its name.
    fn input(&mut self, context: &RunContext, kind: &str, text: &str, name: &str) {
        match kind {
            "line" => self.terminal.enter(text),
            "end" => self.terminal.end_input(),
            "file" => self.terminal.write_file(name, text.to_owned()),
            "tab" => {
                let completion = self.terminal.complete(text, context.read().playback.run().world());
                let choices = completion.choices.join("  ");
                return tell(
                    context,
                    "complete",
                    vec![text.into(), completion.line.into(), choices.into()],
                );
            }
            _ => {}
        }
        self.run(context, kind == "interrupt");
        // A command that waits needs the time of the run.
        if self.terminal.is_busy() {
            context.change(PageState::play);
        }
    }

    /// Lets the running command continue. Does nothing on the way to another moment.
    fn run(&mut self, context: &RunContext, is_interrupted: bool) {
        if context.read().playback.seek().is_some() {
            return;
        }
        context.advance(|page| {
            let has_changed = self.poll(page, is_interrupted);
            ((), has_changed.then_some(DuePart::All))
        });
        let (output, prompt) = (self.terminal.take_output(), self.terminal.prompt().text());
        if std::mem::replace(&mut self.prompt, prompt) != prompt || !output.is_empty() {
            let parts = output
                .into_iter()
                .map(|(stream, text)| Array::of2(&(stream as u8).into(), &text.into()));
            let topic = context.read().playback.run().focus().topic().name.clone();
            tell(
                context,
                "print",
                vec![parts.collect::<Array>().into(), prompt.into(), topic.into()],
            );
        }
    }

    /// Returns whether the page has changed.
    fn poll(&mut self, page: &mut PageState, is_interrupted: bool) -> bool {
        let (now, plan) = (page.playback.run().now(), page.playback.run().plan());
        let has_left =
            |(at_us, seen): &(Micros, Plan)| now < *at_us || plan.parts_from(seen).is_some_and(|from| from < *at_us);
        if page.layout.is_at_start || self.seen.as_ref().is_some_and(has_left) {
            self.terminal.abandon();
        }
        let mut run = OnPlayback {
            page,
            has_acted: false,
            wanted: None,
        };
        if is_interrupted {
            self.terminal.interrupt(&mut run);
        }
        self.terminal.poll(&mut run);
        let OnPlayback { has_acted, wanted, .. } = run;
        self.seen = self
            .terminal
            .is_running()
            .then(|| (now, page.playback.run().plan().clone()));
        let has_changed = has_acted || wanted.is_some();
        if let Some(selection) = wanted {
            page.execute(Intent::Show(selection));
        }
        if has_acted {
            page.open_lab();
            page.is_touched = true;
        }
        has_changed
    }
}
