//! The controls and the counters of the stage, as values. The page renders them, and the storms press them.

mod consumers;
mod counters;
mod failover;
mod keys;
mod retries;
#[cfg(test)]
mod tests;

pub use counters::{Counter, counters, fixes_as_text};

use crate::drawing::Slot;
use crate::shown::ShownRun;
use crate::target::Target;
use partitura_draw::Colour;
use partitura_engine::setup::Setting;
use partitura_run::Run;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::preset::Preset;
use partitura_run::controls::stage::{KeyLoad, StageChange, StageTab};
use partitura_run::playback::Playback;
use std::rc::Rc;

/// Where a control stands if the picture has no slot for it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fallback {
    /// In the bar below the picture.
    Bar,
    /// Behind that bar's button *More*, unless the bar has space.
    More,
    /// Nowhere: it is for a key that is not the chosen one.
    Hidden,
}

/// A control of the stage.
#[derive(Clone)]
pub struct Control {
    /// Identifies the control in its tab: `partitions`, `rate-2`.
    pub id: String,
    /// The name of what it changes, or the text of a button.
    pub label: String,
    /// What a screen reader calls a button whose text does not say what it is for.
    pub spoken: Option<String>,
    /// A sentence that explains it, such as Kafka's default for its timer. It can be empty.
    pub hint: String,
    /// Its place in the picture.
    pub slot: Option<Slot>,
    #[allow(missing_docs)] // Plain data.
    pub fallback: Fallback,
    #[allow(missing_docs)] // Plain data.
    pub widget: Widget,
}

/// The kind of a control, with its value and its intents. An intent is `None` where the control cannot work just now.
#[derive(Clone)]
#[allow(missing_docs)] // Plain data.
pub enum Widget {
    Button(Option<Intent>),
    Switch {
        is_on: bool,
        toggle: Option<Intent>,
    },
    /// Each option has its text, whether it is chosen, and the intent that chooses it.
    Choice(Vec<(&'static str, bool, Intent)>),
    /// `less` and `more` have the values that presses in a row lead to. With `set`, the value can be typed, too.
    Stepper {
        value: String,
        less: Vec<Step>,
        more: Vec<Step>,
        set: Option<Rc<dyn Fn(String) -> Intent>>,
    },
    /// Records per second.
    Slider {
        value: u32,
        max: u32,
        set: Rc<dyn Fn(u32) -> Intent>,
    },
    /// A field for a name. `focus` is the intent of entering it, which chooses a key that is not chosen yet.
    Name {
        value: String,
        colour: Option<Colour>,
        set: Rc<dyn Fn(String) -> Intent>,
        focus: Option<Intent>,
    },
    /// Opens the menu of a broker or a consumer.
    Menu(Target),
    /// Opens a link, which is given without its `#`.
    Link(String),
}

/// A value of a stepper as it is shown, and the intent that sets it.
pub type Step = (String, Intent);

impl Control {
    fn new(id: impl Into<String>, label: impl Into<String>, widget: Widget) -> Self {
        Self {
            id: id.into(),
            label: label.into(),
            spoken: None,
            hint: String::new(),
            slot: None,
            fallback: Fallback::Bar,
            widget,
        }
    }

    fn on(self, slot: Slot) -> Self {
        let slot = Some(slot);
        Self { slot, ..self }
    }

    fn spoken(self, spoken: String) -> Self {
        let spoken = Some(spoken);
        Self { spoken, ..self }
    }

    fn rare(self) -> Self {
        let fallback = Fallback::More;
        Self { fallback, ..self }
    }

    fn hint(self, hint: impl Into<String>) -> Self {
        let hint = hint.into();
        Self { hint, ..self }
    }
}

/// Returns the controls of the open tab, without those that cannot work in this run.
pub fn controls(playback: &Playback, shown: &ShownRun) -> Vec<Control> {
    let run = playback.run();
    let tab = playback.stage_tab();
    let mut controls = match tab {
        StageTab::Keys => keys::controls(playback, shown),
        StageTab::Consumers => consumers::controls(run, shown),
        StageTab::Failover => failover::controls(run, shown),
        StageTab::Retries => retries::controls(run),
    };
    let again = |widget| Control::new("start-again", "Start again", widget).rare();
    if playback.is_guest() {
        controls.push(again(Widget::Link(tab.link())).hint("Leaves this run for your own tabs"));
    } else if run.is_continuous() {
        let calm = Widget::Button(Some(Intent::Adjust(StageChange::StartAgain)));
        controls.push(again(calm).hint("A calm run with your names"));
    }
    controls
}

/// Returns what a newcomer on the open tab should try next, with its label.
pub fn suggestion(playback: &Playback) -> Option<(String, Intent)> {
    let run = playback.run();
    if let Some(change) = playback.offer_after_refusal() {
        return Some(("Do it in a new run".to_owned(), Intent::Adjust(change)));
    }
    match playback.stage_tab() {
        StageTab::Consumers => consumers::suggestion(run),
        tab => Preset::suggested(run, tab).map(|preset| (preset.label(run).to_owned(), Intent::Try(preset))),
    }
}

/// Returns the button that crashes or starts a process, and the one for its menu. `name` is `broker 1` or `consumer 1`.
fn of_process(
    name: &str,
    verb: &str,
    button: Option<Intent>,
    hint: String,
    target: Target,
    slot: &Slot,
) -> [Control; 2] {
    let number = name.rsplit(' ').next().unwrap_or_default();
    let power = Control::new(format!("power-{number}"), verb, Widget::Button(button));
    [
        power.spoken(format!("{verb} {name}")).hint(hint),
        Control::new(
            format!("menu-{number}"),
            format!("More for {name}"),
            Widget::Menu(target),
        ),
    ]
    .map(|control| Control {
        // The menu opens from the picture, too.
        fallback: Fallback::Hidden,
        ..control.on(slot.clone())
    })
}

fn set(setting: &'static Setting, value: impl std::fmt::Display) -> Intent {
    Intent::Adjust(StageChange::Set(setting, format!("{value}")))
}

/// Returns a stepper from `value` to its neighbours in `steps`, which are in ascending order.
fn stepper(
    text: String,
    value: f64,
    steps: &[f64],
    step: &dyn Fn(f64) -> Step,
    set: Option<Rc<dyn Fn(String) -> Intent>>,
) -> Widget {
    // A value that was set elsewhere can lie between two steps. The tolerance is for a rounded one.
    let less = steps.iter().rev().filter(|step| **step < 0.99 * value);
    let more = steps.iter().filter(|step| **step > 1.01 * value);
    Widget::Stepper {
        value: text,
        less: less.copied().map(step).collect(),
        more: more.copied().map(step).collect(),
        set,
    }
}

/// Returns a stepper for a whole number from `min` to `max`.
fn count_stepper(value: u32, min: u32, max: u32, intent: &dyn Fn(u32) -> Intent) -> Widget {
    let step = |count: u32| (count.to_string(), intent(count));
    Widget::Stepper {
        value: value.to_string(),
        less: (min..value).rev().map(step).collect(),
        more: (value + 1..=max).map(step).collect(),
        set: None,
    }
}

/// Returns the choice among the `values` of a setting, each with its text.
fn choice(run: &Run, setting: &'static Setting, values: &[(&'static str, &str)]) -> Widget {
    let current = run.value(setting);
    let option = |&(text, value): &(&'static str, &str)| (text, value == current, set(setting, value));
    Widget::Choice(values.iter().map(option).collect())
}

/// Returns the switch for the stream of records, if the stage can change that.
fn stream(run: &Run) -> Option<Control> {
    KeyLoad::new(run.focus())?;
    let is_on = run.focus().rate() > 0;
    let toggle = Some(Intent::Adjust(StageChange::Stream(!is_on)));
    Some(Control::new("stream", "Stream", Widget::Switch { is_on, toggle }).on(Slot::Producer))
}
