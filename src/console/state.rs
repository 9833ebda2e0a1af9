//! The state of the console, and how each message updates it.

use super::ConsoleSwitch;
use super::field::FieldHandle;
use crate::browser::home;
use crate::context::{PageState, RunContext};
use gloo::utils::{document, window};
use partitura_console::{AfterLine, DroppedFile, PlaybackConsole, Prompt, whole_lines};
use partitura_run::controls::intent::Intent;
use partitura_run::plan::link::Link;
use partitura_run::playback::Playback;
use partitura_run::time::redraw::DuePart;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::NodeRef;

/// New output scrolls the console to the end, unless the user has scrolled up by at least this distance.
const NEAR_THE_END_PX: i32 = 40;

pub enum ConsoleMsg {
    /// The user has opened the console, and it is now on the screen.
    Opened,
    /// The console was drawn, and the run may have advanced.
    Drawn,
    Enter,
    /// Pasted text that contains newlines. Its complete lines are executed.
    Paste(String),
    /// Completes the word at the cursor (Tab).
    Complete,
    /// Recalls the previous line of the history (↑).
    Earlier,
    /// Recalls the next line of the history (↓).
    Later,
    /// Interrupts the running command (Ctrl-C).
    Interrupt,
    /// Ends the input of the running command (Ctrl-D).
    EndInput,
    /// Clears the output (Ctrl-L).
    Clear,
    /// Puts this line into the field.
    Example(String),
    /// A dropped file, with its name.
    File(String, DroppedFile),
    ScreenClicked,
    Resize,
    Close,
}

#[derive(Default)]
pub struct ConsoleState {
    pub console: PlaybackConsole,
    pub is_large: bool,
    pub field: FieldHandle,
    /// The element that scrolls.
    pub screen: NodeRef,
    /// The text that was in the input field when the console was closed.
    unsent: String,
    /// Whether the screen scrolls to its end when it is drawn next.
    wants_end: bool,
}

impl ConsoleState {
    /// Handles a message. Returns whether the console has to be rendered again.
    pub fn update(&mut self, msg: ConsoleMsg, context: &RunContext) -> bool {
        let window = &mut self.console.window;
        let field = self.field.clone();
        // `set_line` takes the text before and after the cursor. `wants_end` scrolls to the end at the next render.
        match msg {
            ConsoleMsg::Drawn => return self.follow_run(context),
            ConsoleMsg::Opened => {
                window.greet();
                // Restores the text that was in the field when the console was closed.
                let line = field.line() + &std::mem::take(&mut self.unsent);
                self.show_line(&line);
            }
            ConsoleMsg::Enter => {
                let line = field.line();
                field.set_line("", "");
                self.enter(&[&line], context);
            }
            ConsoleMsg::Paste(pasted) => {
                // Each complete line is entered. What follows the last line break stays in the field.
                let (before, after) = field.around_selection();
                let text = before + &pasted;
                let (lines, rest) = whole_lines(&text);
                field.set_line(rest, &after);
                self.enter(&lines, context);
            }
            ConsoleMsg::Complete => {
                let (before, after) = field.around_selection();
                field.set_line(&window.complete(&before, context.read().playback.run().world()), &after);
                self.wants_end = true;
                field.focus();
            }
            ConsoleMsg::Earlier => field.set_line(window.history.earlier(&field.line()), ""),
            ConsoleMsg::Later => field.set_line(window.history.later(&field.line()), ""),
            ConsoleMsg::Interrupt => {
                self.console.interrupt();
                self.run_typed(context);
            }
            ConsoleMsg::EndInput => {
                window.terminal.end_input();
                self.run_typed(context);
            }
            ConsoleMsg::Clear => window.output.clear(),
            ConsoleMsg::Example(line) => self.show_line(&line),
            ConsoleMsg::File(name, file) => {
                window.add_file(&name, file);
                self.wants_end = true;
            }
            // A click that selects text must not move the focus, so that the text can be copied.
            ConsoleMsg::ScreenClicked if is_text_selected() => return false,
            ConsoleMsg::ScreenClicked => field.focus(),
            ConsoleMsg::Resize => self.is_large = !self.is_large,
            ConsoleMsg::Close => self.close(context),
        }
        true
    }

    fn show_line(&mut self, line: &str) {
        self.field.set_line(line, "");
        self.field.focus();
        self.wants_end = true;
    }

    fn enter(&mut self, lines: &[&str], context: &RunContext) {
        let closes = lines
            .iter()
            .any(|line| self.console.window.enter(line) == AfterLine::Close);
        if closes {
            self.close(context);
        }
        self.run_typed(context);
    }

    fn close(&mut self, context: &RunContext) {
        if self.console.window.terminal.prompt() != Prompt::Command {
            self.console.interrupt();
        }
        self.unsent = self.field.line();
        context
            .dispatch()
            .reduce_mut(|switch: &mut ConsoleSwitch| switch.is_open = false);
        if let Ok(Some(more)) = document().query_selector(".top .more-button") {
            let _ = more.unchecked_into::<HtmlElement>().focus();
        }
    }

    /// Carries out what the person has just typed.
    fn run_typed(&mut self, context: &RunContext) {
        self.poll(context);
        self.wants_end = true;
        if context.dispatch::<ConsoleSwitch>().get().is_open {
            self.field.focus();
        }
        // A command that is waiting can only finish if simulated time advances.
        if self.console.window.terminal.is_busy() {
            context.change(PageState::play);
        }
    }

    /// Lets the running command continue. Returns whether it has printed.
    fn follow_run(&mut self, context: &RunContext) -> bool {
        let screen = self.screen.cast::<Element>();
        if let Some(screen) = &screen
            && std::mem::take(&mut self.wants_end)
        {
            screen.set_scroll_top(screen.scroll_height());
        }
        let has_printed = self.console.is_active() && self.poll(context);
        let below_px = |screen: Element| screen.scroll_height() - screen.scroll_top() - screen.client_height();
        self.wants_end = has_printed && screen.is_some_and(|screen| below_px(screen) < NEAR_THE_END_PX);
        has_printed
    }

    /// Lets the terminal work on the run, and applies its effects to the page. Returns whether it has printed anything.
    fn poll(&mut self, context: &RunContext) -> bool {
        context.advance(|page| {
            // The start page has no run, so the running command is dropped.
            if page.layout.is_at_start {
                self.console.window.terminal.abandon();
                self.console.window.collect_output();
            }
            // The closure gives the console the URL of the run, for commands that print it.
            let link_state = page.link_state();
            let effects = self.console.poll(&mut page.playback, &|playback: &Playback| {
                address_of(&link_state.link(playback))
            });
            // `wanted` is the topic or group to show, and `has_acted` is whether a command has changed the run.
            let has_changed = effects.has_acted || effects.wanted.is_some();
            if let Some(selection) = effects.wanted {
                page.execute(Intent::Show(selection));
            }
            if effects.has_acted {
                page.leave_lesson();
                page.is_touched = true;
            }
            // The first value is the result, and the second is the part of the page to redraw.
            (effects.has_printed, has_changed.then_some(DuePart::All))
        })
    }
}

/// Returns the full URL of a link, or a message that says why there is none.
fn address_of(link: &Link) -> Result<String, String> {
    let fragment = link.to_fragment().map_err(|why| format!("There is no link: {why}."))?;
    Ok(format!("{}#{fragment}", home()))
}

fn is_text_selected() -> bool {
    matches!(window().get_selection(), Ok(Some(selection)) if !selection.is_collapsed())
}
