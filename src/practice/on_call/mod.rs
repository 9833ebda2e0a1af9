//! The on-call exercise: find out why a group lags, and fix it. Its rules are in `partitura_exam`.

mod chart;
mod exercise;
mod inspect;
mod reveal;

pub(super) use exercise::OnCall;

use super::progress::random;
use crate::browser::now_ms;
use crate::context::address;
use crate::site::{heading, problem};
use crate::store;
use gloo::timers::future::TimeoutFuture;
use partitura_exam::{LagCause, OnCallMemory};
use partitura_format::shortened;
use partitura_lesson::practice::PracticePage;
use partitura_store::FinishedLessons;
use yew::prelude::*;

/// How long the simulation may keep the page from drawing, in milliseconds.
const SLICE_MS: f64 = 20.0;

/// Calls `step` until it returns true, and lets the page draw in between. The caller has been busy since `began_ms`.
async fn in_slices(mut began_ms: f64, mut step: impl FnMut() -> bool) {
    while !step() {
        if now_ms() - began_ms > SLICE_MS {
            TimeoutFuture::new(0).await;
            began_ms = now_ms();
        }
    }
}

#[derive(PartialEq, Properties)]
pub struct OnCallPageProps {
    /// The seed of the incident, as the link has it. `None` draws a new one.
    pub seed: Option<String>,
}

/// Renders the on-call exercise for the incident that `seed` generates. The parent remounts it with a new key when
/// `seed` changes.
#[partitura_component::component]
pub fn OnCallPage(OnCallPageProps { seed }: &OnCallPageProps) -> Html {
    // The cause that the user has named, once they have answered.
    let named = use_state(|| None::<LagCause>);
    let is_beginner = store::read::<OnCallMemory>().is_beginner();
    // Without a seed in the URL, choose an incident by what the user has practised, and redirect to it.
    use_effect_with(seed.is_none(), move |is_new| {
        if *is_new {
            let finished: FinishedLessons = store::read();
            let seed = store::read::<OnCallMemory>().next_seed(|id| finished.contains(id), &mut random());
            address::redirect(&PracticePage::OnCall(Some(seed.to_string())).to_string());
        }
    });

    let new_incident_link =
        |text: &'static str| html! { <a class="strong" href={PracticePage::OnCall(None).to_string()}>{ text }</a> };
    let setter = named.setter();
    let on_name = Callback::from(move |[named, cause]: [LagCause; 2]| {
        store::change(|memory: &mut OnCallMemory| memory.note(cause, named == cause));
        setter.set(Some(named));
    });
    let body = match seed
        .as_ref()
        .map(|text| text.parse::<u32>().map_err(|_| shortened(text, 40)))
    {
        None => Html::default(),
        Some(Ok(seed)) => {
            html! { <OnCall {seed} named={*named} {on_name} {is_beginner} next={new_incident_link("Next incident")} /> }
        }
        Some(Err(text)) => html! {
            <>
                { heading("On call") }
                { problem(format!("There is no incident “{text}”. Its link ends in a number, and may be cut off.")) }
                <p class="practice-buttons">{ new_incident_link("Start another incident") }</p>
            </>
        },
    };
    html! { <main class="practice-card">{ body }</main> }
}
