//! Parts that the bands share: the frame, record cells, workers, and the message of an empty band.

use crate::components::button::button;
use crate::components::number::number;
use partitura_engine::sim::Command;
use partitura_engine::trace::ProcessFault;
use partitura_run::format::grouped;
use partitura_run::intent::Intent;
use partitura_run::why::node;
use partitura_scene::palette::RecordMark;
use partitura_scene::queue::hand::{HANDS, Hand};
use web_sys::Element;
use yew::{Callback, Html, component, html, use_effect_with, use_node_ref};

/// A band with a title, a one-sentence explanation and its content.
pub(super) fn band(id: &'static str, title: &str, about: &'static str, content: Html) -> Html {
    html! {
        <section class={format!("q-band q-{id}")} role="group" aria-label={title.to_owned()} data-testid={format!("band-{id}")}>
            <header>
                <h3>{ title.to_owned() }</h3>
                <p>{ about }</p>
            </header>
            { content }
        </section>
    }
}

/// Marks the band at which the current step of the lesson points, and scrolls the view to that band.
#[component]
pub(super) fn Here() -> Html {
    let here = use_node_ref();
    use_effect_with(here.clone(), |here| {
        let up_to = |class: &str| {
            here.cast::<Element>()
                .and_then(|here| here.closest(class).ok().flatten())
        };
        if let (Some(band), Some(view_id)) = (up_to(".q-band"), up_to(".queues")) {
            let above = band.get_bounding_client_rect().top() - view_id.get_bounding_client_rect().top();
            view_id.set_scroll_top(view_id.scroll_top() + above as i32 - 12);
        }
    });
    html! { <i class="q-here" ref={here} aria-hidden="true"></i> }
}

/// A record as a cell, with the letter and colour of its key. `below` shows its state.
pub(super) fn cell(tile: Option<&RecordMark>, class: &'static str, title: String, below: Html) -> Html {
    let (colour, letter) = tile.map_or(("kn", String::new()), |tile| (tile.colour, tile.letter.clone()));
    html! { <span class={format!("q-cell {class}")} {title}><i class={colour}>{ letter }</i>{ below }</span> }
}

/// Renders the delivery count if it is at least `from`.
pub(super) fn times(delivered: u64, from: u64) -> Html {
    if delivered < from {
        return Html::default();
    }
    html! { <b class="q-times">{ "×" }{ delivered }</b> }
}

/// A named line of cells with a count. `words` is the text for screen readers.
pub(super) fn lane(id: &'static str, name: &'static str, count: u64, words: String, cells: Html) -> Html {
    html! {
        <div class="q-lane">
            <span class="q-name">
                { name }
                { number(&format!("queue-{id}"), count) }
            </span>
            <span class="visually-hidden">{ words }</span>
            <span class="q-cells" aria-hidden="true">{ cells }</span>
        </div>
    }
}

/// Renders the workers or consumers, each with its record and a button that changes its process state.
pub(super) fn hands(of: &'static str, hands: &[Hand], on: &Callback<Intent>) -> Html {
    html! {
        <ul class="q-hands" aria-label={of}>
            { for hands.iter().take(HANDS).map(|one| hand(one, on)) }
            if hands.len() > HANDS { <li class="q-note">{ "+" }{ hands.len() - HANDS }</li> }
        </ul>
    }
}

fn hand(hand: &Hand, on: &Callback<Intent>) -> Html {
    let (name, fault, of) = (hand.node.to_string(), hand.fault(), hand.node);
    let does = match fault {
        ProcessFault::Start => "Start",
        ProcessFault::Resume => "Resume",
        _ => "Crash",
    };
    let act = Intent::Act(Command::Process { node: of, fault });
    let has = hand.has.as_ref().map(|(tile, receives)| {
        html! { <span class="q-has" title={tile.name.words()}>{ cell(Some(tile), "", String::new(), times((*receives).into(), 2)) }</span> }
    });
    html! {
        <li class={format!("q-hand {}", hand.stands.word())} data-testid={format!("hand-{name}")} data-state={hand.stands.word()}>
            <b>{ &name }</b>
            <span class="q-does">{ hand.stands.word() }</span>
            <span class="q-note">{ has }{ &hand.note }</span>
            { button("ghost", "").label(format!("{does} {}", node(of))).on(on.reform(move |_| act.clone())).text(does) }
        </li>
    }
}

/// Renders a note about a feature that this run does not use, with a button that adds it.
pub(super) fn without(words: &'static str, setting: &'static str, value: &'static str, on: &Callback<Intent>) -> Html {
    let title = format!("{setting} = {value}");
    let onclick = on.reform(move |_| Intent::Set(setting, value.to_owned()));
    html! {
        <p class="q-without">
            <span>{ words }</span>
            { button("quiet", format!("with-{setting}")).title(title).on(onclick).text("Add it to this run") }
        </p>
    }
}

/// A named total at the foot of a band.
pub(super) fn sum(id: &str, name: &str, count: u64, title: Option<&'static str>) -> Html {
    html! {
        <div {title}>
            <dt>{ name }</dt>
            <dd class="tabular" data-testid={id.to_owned()} data-value={count.to_string()}>{ grouped(count) }</dd>
        </div>
    }
}

/// A note about the partitions that have no row.
pub(super) fn more_partitions(hidden: usize) -> Html {
    html! { if hidden > 0 { <p class="q-note">{ format!("and {hidden} more partitions") }</p> } }
}
