//! The end of an incident: its cause, the observation that settles it, its picture, and the answer to say.

use super::exercise::SharedRun;
use super::in_slices;
use crate::browser::is_phone;
use crate::context::library::{Loaded, use_loaded};
use crate::practice::parts::{picture, prose};
use partitura_draw::StaticPicture;
use partitura_exam::{Incident, LagCause, title_of};
use partitura_handbook::lesson_address;
use partitura_lesson::ViewId;
use partitura_run::Run;
use partitura_run::playback::Playback;
use partitura_scene::design_picture::still_picture;
use yew::prelude::*;

/// The picture's width and height, in CSS pixels. The page scales it to fit.
const DESK: (f64, f64) = (760.0, 440.0);
const PHONE: (f64, f64) = (390.0, 420.0);

#[derive(PartialEq, Properties)]
pub(super) struct RevealProps {
    pub seed: u32,
    /// The run at its alert.
    pub run: SharedRun,
    /// The cause that the learner has named.
    pub named: LagCause,
    /// The button that leads on.
    pub next: Html,
}

/// Plays the incident again with all that a picture needs, and draws the moment of its alert.
async fn picture_at_alert(seed: u32) -> Result<Option<StaticPicture>, String> {
    const STEP_US: u64 = 1_000_000;
    let mut run = Run::open(Incident::from_seed(seed).script.plan()?)?;
    in_slices(|| {
        run.advance_to((run.now() + STEP_US).min(Incident::ALERT_US), || true);
        run.now() >= Incident::ALERT_US
    })
    .await;

    let mut playback = Playback::at(run, None, Some(Incident::ALERT_US)).without_scouts();
    playback.set_stage(true);
    while playback.seek().is_some() {
        playback.frame(0, || true);
    }
    Ok(still_picture(
        &playback,
        ViewId::Flow,
        if is_phone() { PHONE } else { DESK },
    ))
}

#[partitura_component::component]
pub(super) fn Reveal(RevealProps { seed, run, named, next }: &RevealProps) -> Html {
    let seed = *seed;
    let drawn = match use_loaded(true, move || picture_at_alert(seed)) {
        Loaded::Ready(drawn) => drawn.as_ref().as_ref().map(|drawn| picture(drawn, "At the alert")),
        Loaded::Waiting | Loaded::Failed(..) => None,
    };
    let cause = run.0.cause;
    let facts = cause.row();
    let is_right = *named == cause;
    html! {
        <>
            <section class={classes!("verdict", if is_right { "right" } else { "wrong" })} data-testid="verdict" role="status">
                <h2>{ if is_right { "You found the cause: " } else { "The cause: " } }{ facts.title }{ "." }</h2>
                <p>
                    if !is_right { <strong>{ format!("You said “{}”. ", named.row().title) }</strong> }
                    if let Some(seen) = run.0.observe(cause) {
                        <i>{ seen.inspection.name() }</i>{ " settles it. " }{ seen.text }{ " " }
                    }
                    { format!("The right fix is “{}”.", facts.fix.title()) }
                </p>
            </section>
            <p class="say"><b>{ "Say it in the interview" }</b>{ " " }{ prose(facts.answer) }</p>
            <p class="practice-buttons">
                { next.clone() }
                <a class="quiet" href={lesson_address(facts.lesson, None)}>{ "Lesson: " }{ title_of(facts.lesson) }</a>
            </p>
            { drawn }
        </>
    }
}
