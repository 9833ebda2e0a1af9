//! The end of an incident: its cause, the observation that settles it, its picture, and the answer to say.

use super::exercise::SharedRun;
use super::in_slices;
use crate::browser::{is_phone, now_ms};
use crate::context::library::{Loaded, use_loaded};
use crate::practice::parts::{picture, prose};
use partitura_draw::StaticPicture;
use partitura_exam::{Incident, LagCause};
use partitura_handbook::lesson_address;
use partitura_lesson::{Revision, ViewId};
use partitura_run::Run;
use partitura_run::playback::Playback;
use partitura_scene::design_picture::still_picture;
use partitura_scene::details::ShownDetails;
use yew::prelude::*;

/// The picture's width and height, in CSS pixels. The page scales it to fit.
const DESK: (f64, f64) = (760.0, 440.0);
const PHONE: (f64, f64) = (390.0, 420.0);

#[derive(PartialEq, Properties)]
pub(super) struct RevealProps {
    pub seed: u32,
    /// The run at its inspection.
    pub run: SharedRun,
    /// The cause that the learner has named.
    pub named: LagCause,
    /// The button that leads on.
    pub next: Html,
}

fn picture_size() -> (f64, f64) {
    if is_phone() { PHONE } else { DESK }
}

/// Plays the incident again, as a run that can be drawn, and returns its picture at the moment at which the user has
/// inspected it. The picture includes the detail that shows the cause.
async fn draw_incident(seed: u32) -> Result<Option<StaticPicture>, String> {
    let began_ms = now_ms();
    let incident = Incident::from_seed(seed);
    let mut run = Run::open(incident.script.plan()?)?;
    // `|| false` plays one slice at a time, so that the page can draw in between.
    in_slices(began_ms, || run.advance_to(Incident::INSPECTION_US, || false)).await;

    // A picture is drawn from a playback. This one opens no lesson step, and needs no keyframes to seek in.
    let mut playback = Playback::at(run, None, Some(Incident::INSPECTION_US)).without_scouts();
    playback.enter_stage();
    // Finish the seek to that moment.
    while playback.seek().is_some() {
        playback.frame(0, || true);
    }
    Ok(still_picture(
        &playback,
        ViewId::Flow,
        ShownDetails::Chosen([incident.cause.row().detail].into_iter().collect()),
        picture_size(),
    ))
}

/// Shows whether `named`, the cause that the user has chosen, is the real one, and explains the incident.
#[partitura_component::component]
pub(super) fn Reveal(RevealProps { seed, run, named, next }: &RevealProps) -> Html {
    let seed = *seed;
    let is_needed = true;
    let drawn = match use_loaded(is_needed, move || draw_incident(seed)) {
        Loaded::Ready(drawn) => drawn.as_ref().as_ref().map(|drawn| picture(drawn, "Before the fix")),
        Loaded::Waiting | Loaded::Failed(..) => None,
    };
    // The picture's space is reserved, because it comes late and must not push the buttons away from under a finger.
    let (width, height) = picture_size();
    let cause = run.0.incident.cause;
    let facts = cause.row();
    let shown_in = Revision::step_today(facts.lesson, Revision::FIRST, facts.step);
    let (lesson, step) = shown_in.unwrap_or((facts.lesson, 1));
    let is_right = *named == cause;
    html! {
        <>
            <section class={classes!("verdict", if is_right { "right" } else { "wrong" })} data-testid="verdict" role="status">
                <h2>{ if is_right { "You found the cause: " } else { "The cause: " } }{ facts.title }{ "." }</h2>
                <p>
                    if !is_right { <strong>{ format!("You said “{}”. ", named.row().title) }</strong> }
                    if let Some(seen) = run.0.observe(cause) {
                        { "The table " }<i>{ seen.inspection.name() }</i>{ " shows the cause. " }{ seen.text }{ " " }
                    }
                    { format!("The right fix is “{}”.", run.0.incident.fix.title()) }
                    if let Some(reason) = run.0.reason_for_fix() { { " " }{ reason } }
                </p>
            </section>
            <figure>
                <figcaption>{ "The moment before the fix, with the rates of that moment. A strip counts unprocessed records. The lag also counts uncommitted ones." }</figcaption>
                <div style={format!("aspect-ratio: {width} / {height}")}>{ drawn }</div>
            </figure>
            <p class="say"><b>{ "Say it in the interview" }</b>{ " " }{ prose(facts.answer) }</p>
            <p class="practice-buttons">
                { next.clone() }
                <a class="quiet" href={lesson_address(lesson, Some(step))}>{ "Open the lesson" }</a>
            </p>
        </>
    }
}
