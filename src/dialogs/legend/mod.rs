//! The dialog *Legend*: the marks of the picture, and the keyboard.

use crate::components::dialog::Dialog;
use crate::components::shapes::Shapes;
use crate::components::svg::px;
use crate::context::RunContext;
use partitura_scene::views::flow::{LEGEND_SAMPLE, legend};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;
use yewdux::{Store, use_store};

struct Mark {
    /// The classes and the text of its sample.
    class: &'static str,
    text: &'static str,
    meaning: &'static str,
    /// Finds the mark in the picture. `None` for a mark that is always explained.
    selector: Option<&'static str>,
}

const fn mark(class: &'static str, text: &'static str, meaning: &'static str) -> Mark {
    Mark {
        class,
        text,
        meaning,
        selector: None,
    }
}

impl Mark {
    const fn if_drawn(self, selector: &'static str) -> Self {
        Self {
            selector: Some(selector),
            ..self
        }
    }

    fn is_in(&self, picture: &Element) -> bool {
        let Some(Ok(found)) = self.selector.map(|selector| picture.query_selector_all(selector)) else {
            return true;
        };
        let mut found = (0..found.length()).filter_map(|index| found.item(index)?.dyn_into::<Element>().ok());
        found.any(|element| element.get_client_rects().length() > 0)
    }
}

const MARKS: &[Mark] = &[
    mark(
        "leader",
        "leader",
        "Producers write to this copy. The crown marks it, too.",
    ),
    mark(
        "copy",
        "in sync",
        "A follower that has kept up (ISR). −3 means: three records behind.",
    )
    .if_drawn(".in-sync .of-sync"),
    mark(
        "trouble-badge bad",
        "✕",
        "A fault: records are stuck or lost, or a process has failed.",
    ),
    mark(
        "trouble-badge warn",
        "!",
        "A warning: it works, but slowly or without a reserve.",
    ),
    mark("gone", "crashed", "A broker that is down. What it stored fades.").if_drawn(".gone"),
    mark(
        "badge",
        "controller",
        "It decides which copy leads. Only the filled badge is active.",
    )
    .if_drawn(".badge:is(.active, .standby)"),
    mark(
        "badge ring",
        "coordinator",
        "The broker that looks after the consumer group.",
    )
    .if_drawn(".badge.office"),
    mark(
        "beats",
        "",
        "Heartbeats of a broker. When they stop, the controller takes it out of service.",
    )
    .if_drawn(".beats"),
    mark(
        "heart",
        "♥",
        "A heartbeat on its way to the controller. It is drawn much slower than it is.",
    )
    .if_drawn(".wire"),
    mark(
        "session",
        "",
        "What is left of the session timeout. Each heartbeat fills the ring again.",
    )
    .if_drawn(".session"),
    mark(
        "isr",
        "in sync",
        "The copies that have kept up (ISR). The next leader comes from this set.",
    )
    .if_drawn(".isr"),
    mark(
        "waiting",
        "",
        "Records that wait in the producers. In a high pile, a square is several records.",
    )
    .if_drawn(".vessel"),
    mark("barrier", "", "The copy that the waiting records wait for.").if_drawn(".blocked"),
    mark("record k0", "A", "A record. It shows a part of its key.").if_drawn(".picture:not(.close-up) .cell"),
    mark("record k1", "41", "A record, with the last digits of its offset.").if_drawn(".close-up .cell"),
    mark("empty", "", "A record that this copy does not have yet.").if_drawn(".empty-slot"),
    mark("text", "✓", "The producer has the acknowledgement for this record.").if_drawn(".acknowledged"),
    mark(
        "record lost",
        "✕",
        "Lost: it was acknowledged, but the leader does not have it.",
    )
    .if_drawn(".lost-record"),
    mark(
        "length",
        "",
        "The length of the log. The leader does not have the red part.",
    )
    .if_drawn(".log-length"),
    mark("chip k0", "A", "The keys that have records in this partition.").if_drawn(".row circle"),
    mark("record open k0", "A", "Not committed yet: consumers cannot read it.").if_drawn(".record.open"),
    mark(
        "record missing k0",
        "A",
        "The leader does not have this record. This copy will delete it.",
    )
    .if_drawn(".missing"),
    mark("dot", "", "The producer does not know yet that this record is stored.").if_drawn(".unacknowledged"),
    mark(
        "watermark",
        "",
        "The high watermark (HW): everything to its left is committed.",
    )
    .if_drawn(".watermark"),
    mark(
        "text",
        "116 … 123",
        "The offsets of the first and the last record in sight.",
    )
    .if_drawn(".of-offsets"),
    mark(
        "text",
        "◀",
        "The committed offset of the group: after a crash it reads on from here.",
    )
    .if_drawn(".cursor.committed"),
    mark(
        "text",
        "▷",
        "The position of the consumer: the next record that it gets.",
    )
    .if_drawn(".cursor.position"),
    mark(
        "text",
        "−67/−64",
        "The committed offset is 67 records behind the end, and the position 64.",
    )
    .if_drawn(".cell .of-commits"),
    mark(
        "text",
        "22 %",
        "The share of all new records that this partition gets. A hot one gets too many.",
    )
    .if_drawn(".row > .of-load"),
    mark(
        "line write",
        "",
        "Records on their way from the producers to the leaders.",
    ),
    mark("line copy", "", "Records on their way from a leader to its followers."),
    mark("line read", "", "Records on their way to the consumers.").if_drawn(".consumer"),
    mark("text", "lag 4", "Records that wait for this consumer.").if_drawn(".consumer .of-lag"),
    mark(
        "text",
        "load 62 %",
        "How much of its time the consumer works. Above 100 % it falls behind.",
    )
    .if_drawn(".consumer .of-load"),
    mark("text", "epoch 1", "How often the partition has changed its leader.").if_drawn(".of-epoch"),
    mark("text", "gen 2", "How often the group has shared out its partitions.").if_drawn(".group .of-group"),
];

const KEYS: &[(&[&str], &str)] = &[
    (&["Space"], "Play or pause"),
    (&["."], "Next event"),
    (&[","], "Previous event"),
    (&["Shift", "← →"], "Five seconds back or forward"),
    (&["Ctrl", "Z"], "Undo. With Shift: redo"),
    (&["→", "Page Down"], "Next step"),
    (&["←", "Page Up"], "Previous step"),
    (&["1", "… 5"], "Answer a question"),
    (&["↑"], "Faster"),
    (&["↓"], "Slower"),
    (&["P"], "Present: large type for a projector"),
    (&["V"], "The next view, from far to near. With Shift: the one before"),
    (&["G"], "Go to the picture"),
    (&["Enter"], "In the picture: look inside a thing, or open its menu"),
    (
        &["Shift", "Enter"],
        "In the picture: always open the menu, like a right click",
    ),
    (&["/"], "Search"),
    (&["?"], "This list"),
];

#[derive(Default, Clone, PartialEq, Store)]
struct LegendState {
    is_open: bool,
}

pub fn open(context: &RunContext) {
    context.dispatch().set(LegendState { is_open: true });
}

/// Of all marks, it explains those that are in the picture when it opens.
#[component]
pub fn Legend() -> Html {
    let (state, dispatch) = use_store::<LegendState>();
    if !state.is_open {
        return Html::default();
    }
    let picture = gloo::utils::document().query_selector("svg.picture").ok().flatten();
    let marks = MARKS
        .iter()
        .filter(|mark| picture.as_ref().is_none_or(|picture| mark.is_in(picture)));
    let row =
        |term: Html, meaning: &'static str| html! { <div class="help-row"><dt>{ term }</dt><dd>{ meaning }</dd></div> };
    let marks = marks.map(|mark| {
        let hidden = mark.text.is_empty().then_some("true");
        let sample = html! { <span class={classes!("sample", mark.class)} aria-hidden={hidden}>{ mark.text }</span> };
        row(sample, mark.meaning)
    });
    let is_flow = matches!(gloo::utils::document().query_selector(".drawing"), Ok(Some(_)));
    let flow_marks = legend().into_iter().map(|(shapes, meaning)| {
        let [width, height] = [LEGEND_SAMPLE.0, LEGEND_SAMPLE.1].map(px);
        let sample = html! {
            <svg class="drawing-picture" {width} {height} aria-hidden="true">
                <Shapes name="sample" shapes={Rc::from(shapes)} />
            </svg>
        };
        row(sample, meaning)
    });
    let keys = KEYS
        .iter()
        .map(|(keys, meaning)| row(keys.iter().map(|key| html! { <kbd>{ *key }</kbd> }).collect(), meaning));
    html! {
        <Dialog title="Legend" id="help-dialog" on_close={dispatch.reduce_mut_callback(|state| state.is_open = false)}>
            <dl class="marks-explained">
                if is_flow { { for flow_marks } } else { { for marks } }
            </dl>
            <h3>{ "Keyboard" }</h3>
            <dl>{ for keys }</dl>
            <p>{ "Keys do not work while you type in a field." }</p>
        </Dialog>
    }
}
