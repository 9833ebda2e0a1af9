//! *Why did this happen?*: shows the event and, below it, its chain of causes.

use crate::browser::{bring_into_view, focus_in_place};
use partitura_engine::base::Micros;
use partitura_format::{clock_ms, clock_us, counted};
use partitura_run::derived::why::{Cause, ChainEnd, ChainLink, PermissionStatus};
use partitura_scene::panel::events::Explanation;
use std::rc::Rc;
use web_sys::HtmlElement;
use yew::{Callback, Html, KeyboardEvent, Properties, html, use_effect_with, use_node_ref};

/// The properties of the panel *Why did this happen?*
#[derive(PartialEq, Properties)]
pub struct WhyProps {
    /// The explanation on display.
    pub explanation: Rc<Explanation>,
    /// Called when the user closes the explanation.
    pub on_close: Callback<()>,
    /// Called with a virtual time to which the user wants to go.
    pub on_go: Callback<Micros>,
    /// Called with the name of a setting that the user wants to see.
    pub on_setting: Callback<&'static str>,
}

/// Explains an event by its chain of causes, from the event itself back in time. Parts of a long chain are folded.
#[partitura_component::component]
pub fn WhyPanel(props: &WhyProps) -> Html {
    let why = &props.explanation.why;
    let links = why.links.iter().enumerate().map(|(index, link)| match link {
        ChainLink::Cause(cause) => cause_item(cause, index == 0, props),
        ChainLink::Fold { events, from_us, same } => {
            let what = if *same { "more of the same" } else { "more events" };
            html! {
                <li class="folded">
                    <p>{ format!("{events} {what}, back to ") }<span class="mono">{ clock_ms(*from_us) }</span></p>
                </li>
            }
        }
    });
    let end = match why.end {
        // The chain ends at a command of the user or the scenario, which needs no remark.
        ChainEnd::Done => None,
        ChainEnd::Itself => Some("The chain of causes begins here."),
        ChainEnd::Forgotten => Some("Older events are no longer kept."),
    };
    // Moves the focus to the explanation, for keyboard users and small screens.
    let section = use_node_ref();
    use_effect_with((props.explanation.clone(), section.clone()), |(_, section)| {
        // By itself, a browser would show the middle of a long chain. The answer is at its top.
        section.cast::<HtmlElement>().iter().for_each(focus_in_place);
        bring_into_view(section);
    });
    let on_key = {
        let on_close = props.on_close.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                on_close.emit(());
            }
        })
    };
    html! {
        <section
            ref={section}
            class="panel-body why"
            tabindex="-1"
            aria-label="Why did this happen?"
            data-testid="why"
            onkeydown={on_key}
        >
            <header>
                <p class="eyebrow">{ "Why did this happen?" }</p>
                <button
                    type="button"
                    class="ghost"
                    data-testid="why-close"
                    onclick={props.on_close.reform(|_| ())}
                >
                    { "See events" }
                </button>
            </header>
            <ol class="chain">
                { for links }
                if let Some(end) = end { <li class="folded"><p>{ end }</p></li> }
            </ol>
            <p class="visually-hidden" role="status">{ counted(why.links.len() as u64, "step") }</p>
        </section>
    }
}

/// Renders one link of the chain of causes, with buttons to its moment and to the settings that it depends on. `first`
/// is true for the event that the user has asked about.
fn cause_item(cause: &Cause, first: bool, props: &WhyProps) -> Html {
    let at_us = cause.at_us;
    let (to_the_milli, micros) = clock_us(at_us);
    // If the chain has an authorization failure, its first link says how to remedy that, with the command.
    let permission = props.explanation.permission.as_ref();
    let remedy = if first {
        permission.map(PermissionStatus::remedy)
    } else {
        None
    };
    let settings = cause.settings.iter().filter_map(|name| {
        let (_, value) = props.explanation.values.iter().find(|(setting, _)| setting == name)?;
        let name = *name;
        Some(html! {
            <button
                type="button"
                class="hangs-on"
                title="Change this setting"
                onclick={props.on_setting.reform(move |_| name)}
            >
                <code translate="no">{ name }</code><b class="mono">{ value }</b>
            </button>
        })
    });
    html! {
        <li key={cause.id}>
            if first { <h2>{ &cause.sentence }</h2> } else { <p>{ &cause.sentence }</p> }
            if let Some((sentence, command)) = remedy {
                <p class="remedy" data-testid="why-right">{ sentence }{ " " }<code translate="no">{ command }</code></p>
            }
            <p class="facts">
                <button
                    type="button"
                    class="go mono"
                    title="Go to this moment"
                    onclick={props.on_go.reform(move |_| at_us)}
                >
                    { to_the_milli }<small>{ micros }</small>
                </button>
                { for settings }
            </p>
        </li>
    }
}
