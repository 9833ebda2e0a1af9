//! The header of the *Retries* view: the error handling policy, and the injected failures.

use super::Msg;
use crate::components::button::{button, choice};
use crate::components::icon::{Icon, icon_svg};
use partitura_engine::setup::Setting;
use partitura_run::intent::Intent;
use partitura_scene::views::retries::scene::RetriesScene;
use partitura_scene::views::retries::switches::{FailureControls, POLICIES};
use yew::{Callback, Html, html};

pub(super) fn head(scene: &RetriesScene, is_one: bool, on: &Callback<Msg>) -> Html {
    let switches = &scene.switches;
    // The policy is that of the consumer group's application. A share group has none.
    let has_policy = !scene.has_only_share_groups;
    let policies = POLICIES.map(|(name, ..)| {
        let set = on.reform(move |_| Msg::Intent(Intent::Set(Setting::FAILURE_POLICY, name.to_owned())));
        (name, name == switches.policy, set)
    });
    html! {
        <header class="retries-head">
            <div>
                <h2>{ "Records that cannot be processed" }</h2>
                if has_policy { <p>{ switches.about }</p> }
            </div>
            if has_policy && is_one {
                { choice("Error handling (a change restarts the run)", "policy", &policies) }
            } else if has_policy {
                <p class="mono">{ switches.policy }</p>
            }
            { causes(switches, on) }
        </header>
    }
}

/// Renders the active causes of processing failures, each with a button that removes it.
fn causes(switches: &FailureControls, on: &Callback<Msg>) -> Html {
    let cause = |message: String, text: &'static str, id: &'static str, name, value: &'static str| {
        let end = on.reform(move |_| Msg::Intent(Intent::Set(name, value.to_owned())));
        html! {
            <li>
                <span>{ icon_svg(Icon::Alert) }{ message }</span>
                { button("quiet", id).screen_only().on(end).text(text) }
            </li>
        }
    };

    if switches.is_calm() {
        return Html::default();
    }
    html! {
        <ul class="retries-causes" aria-label="Causes of failures">
            if let Some(poison) = &switches.poison {
                { cause(format!("Poison pill: {poison}"), "Fix the bug", "mend", Setting::POISON, "none") }
            }
            if switches.is_down {
                { cause("The service is down".to_owned(), "Start the service", "downstream-up", Setting::DOWNSTREAM, "up") }
            }
            if switches.percent > 0 {
                { cause(
                    format!("{} % of attempts fail", switches.percent),
                    "Stop failures",
                    "percent-off",
                    Setting::FAILURE_PERCENT,
                    "0",
                ) }
            }
        </ul>
    }
}

/// Renders the empty state shown until something fails, with buttons that inject failures.
pub(super) fn empty_state(scene: &RetriesScene, on: &Callback<Msg>) -> Html {
    let switches = &scene.switches;
    let make = |id: &'static str, text: &'static str, name: &'static Setting, value: &str| {
        let title = format!("{name} = {value}");
        let value = value.to_owned();
        let set = on.reform(move |_| Msg::Intent(Intent::Set(name, value.clone())));
        button("quiet", id).screen_only().title(title).on(set).text(text)
    };
    let message = if switches.is_calm() {
        "Nothing has failed yet: every record can be processed. Make something fail:"
    } else {
        "Nothing has failed yet. Play the run."
    };

    html! {
        <div class="retries-invitation" data-testid="retries-empty">
            <p>{ message }</p>
            if switches.is_calm() {
                <div>
                    if let Some(poison) = &switches.next_poison {
                        { make("make-poison", "Poison a record", Setting::POISON, poison) }
                    }
                    { make("make-failures", "Fail 5 % of attempts", Setting::FAILURE_PERCENT, "5") }
                    { make("make-outage", "Stop the service", Setting::DOWNSTREAM, "down") }
                    if switches.policy != "retry-topics" && !scene.has_only_share_groups {
                        <span>
                            { "The policy above decides what happens then. " }
                            <code>{ "retry-topics" }</code>{ " shows the most." }
                        </span>
                    }
                </div>
            }
            if !switches.lessons.is_empty() {
                <p class="retries-ways">
                    { "Lessons: " }
                    { for switches.lessons.iter().map(|(id, title)| {
                        let id = *id;
                        button("link", "").on(on.reform(move |_| Msg::OpenLesson(id))).text(*title)
                    }) }
                </p>
            }
        </div>
    }
}
