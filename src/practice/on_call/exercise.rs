//! One incident, from its alert to the reveal.

use super::chart::lag_chart;
use super::in_slices;
use super::inspect::Inspector;
use super::reveal::Reveal;
use crate::browser::{bring_into_view, now_ms, prefers_reduced_motion};
use crate::components::button::button;
use crate::context::library::{Loaded, use_loaded};
use crate::practice::parts::prose;
use crate::site::{heading, problem};
use crate::worker::{AbortOnDrop, spawn_until_dropped};
use gloo::timers::future::TimeoutFuture;
use partitura_exam::{Fix, FixMark, FixOutcome, Incident, IncidentRun, LagCause};
use std::rc::Rc;
use yew::prelude::*;

/// The pause after each second of a fix, in milliseconds, so that the learner can watch its curves grow.
const FIX_PAUSE_MS: u32 = 25;

/// A run that is compared by its identity, as a property must be.
#[derive(Clone)]
pub(super) struct SharedRun(pub(super) Rc<IncidentRun>);

impl PartialEq for SharedRun {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct OnCallProps {
    pub seed: u32,
    /// The cause that the learner has named.
    pub named: Option<LagCause>,
    /// Gets the cause that the learner names, and the true one.
    pub on_name: Callback<[LagCause; 2]>,
    /// Whether a fix has played to its end before this component was mounted.
    #[prop_or_default]
    pub is_revealed: bool,
    /// Gets the outcome of each fix that has played to its end.
    #[prop_or_default]
    pub on_outcome: Callback<FixOutcome>,
    /// Whether only a few causes and fixes are on offer at first.
    #[prop_or_default]
    pub is_beginner: bool,
    /// The button that leads on, after the reveal.
    pub next: Html,
}

async fn play_until_inspection(seed: u32) -> Result<IncidentRun, String> {
    let began_ms = now_ms();
    let mut run = IncidentRun::new(&Incident::from_seed(seed))?;
    in_slices(began_ms, || {
        run.play_slice();
        run.is_over()
    })
    .await;
    Ok(run)
}

#[partitura_component::component]
pub fn OnCall(props: &OnCallProps) -> Html {
    let seed = props.seed;
    let body = match use_loaded(true, move || play_until_inspection(seed)) {
        Loaded::Waiting => html! { <p class="practice-lead" role="status">{ "An alert is coming in …" }</p> },
        Loaded::Failed(why, _) => problem(why),
        Loaded::Ready(run) => html! { <Exercise run={SharedRun(run)} exercise={props.clone()} /> },
    };
    html! { <div class="on-call">{ heading(Incident::QUESTION) }{ body }</div> }
}

#[derive(PartialEq, Properties)]
struct ExerciseProps {
    /// The run at its inspection.
    run: SharedRun,
    exercise: OnCallProps,
}

/// Shows an incident and asks for its cause, then for a fix. The answer is revealed once a fix has played to its end.
#[partitura_component::component]
fn Exercise(ExerciseProps { run, exercise }: &ExerciseProps) -> Html {
    // The run with the last chosen fix, as far as it has played. `None` until a fix is chosen.
    let attempt = use_state(|| None::<Result<IncidentRun, String>>);
    // The answer stays revealed while further fixes play.
    let is_revealed = use_state(|| exercise.is_revealed);
    let has_all_choices = use_state(|| !exercise.is_beginner);
    let task = use_mut_ref(|| None::<AbortOnDrop>);
    let chart = use_node_ref();
    let on_fix = {
        let run = run.clone();
        let attempt = attempt.setter();
        let is_revealed = is_revealed.setter();
        let chart = chart.clone();
        let on_outcome = exercise.on_outcome.reform(move |outcome| {
            is_revealed.set(true);
            outcome
        });
        Callback::from(move |fix| {
            bring_into_view(&chart);
            let playing = play_fix(run.0.with_fix(fix), attempt.clone(), on_outcome.clone());
            // Replacing the task aborts a fix that is still playing.
            task.replace(Some(spawn_until_dropped(playing)));
        })
    };

    let cause = run.0.incident.cause;
    let (cause_choices, fix_choices) = match *has_all_choices {
        true => (LagCause::ALL.into(), Fix::ALL.into()),
        false => run.0.incident.few_choices(),
    };
    let show_all = has_all_choices.setter();
    let show_all = button("quiet", "all-choices").on(Callback::from(move |_| show_all.set(true)));
    let shown = attempt.as_ref().and_then(|run| run.as_ref().ok()).unwrap_or(&run.0);
    // `named` is the cause that the user suspects. `on_name` gets it together with the true cause.
    let question = match exercise.named {
        None => causes(&cause_choices, &exercise.on_name.reform(move |named| [named, cause])),
        Some(named) if !*is_revealed => html! {
            <>
                <p class="practice-lead">{ format!("You suspect: {}.", named.row().title) }</p>
                { fixes("Choose a fix", &fix_choices, shown.fix, &on_fix) }
            </>
        },
        Some(_) => fixes("Try another fix", &fix_choices, shown.fix, &on_fix),
    };
    let revealed_guess = if *is_revealed { exercise.named } else { None };
    let reveal = revealed_guess.map(|named| {
        html! { <Reveal seed={exercise.seed} run={run.clone()} {named} next={exercise.next.clone()} /> }
    });
    html! {
        <>
            <div ref={chart}>
                <p class="practice-problem" data-testid="alert">{ prose(&run.0.alert()) }</p>
                <p class="practice-lead" data-testid="requirement">{ run.0.requirement() }</p>
                { lag_chart(&shown.chart()) }
                <div aria-live="polite">{ attempt.as_ref().map(outcome) }</div>
            </div>
            <div>{ reveal }</div>
            <Inspector run={run.clone()} />
            { question }
            if !*has_all_choices { <p class="practice-buttons">{ show_all.text("Show all choices") }</p> }
        </>
    }
}

/// Plays a run with a fix to its end, and hands each second of it to `shown`. With reduced motion, only the last one.
async fn play_fix(
    run: Result<IncidentRun, String>,
    shown: UseStateSetter<Option<Result<IncidentRun, String>>>,
    on_outcome: Callback<FixOutcome>,
) {
    let Ok(mut run) = run else {
        return shown.set(Some(run));
    };
    let is_animated = !prefers_reduced_motion();
    while !run.is_over() {
        run.play_second();
        if is_animated || run.is_over() {
            shown.set(Some(Ok(run.clone())));
        }
        // Even a pause of 0 yields to the browser, so that the page stays responsive.
        TimeoutFuture::new(if is_animated { FIX_PAUSE_MS } else { 0 }).await;
    }
    if let Some(outcome) = run.outcome() {
        on_outcome.emit(outcome);
    }
}

fn outcome(attempt: &Result<IncidentRun, String>) -> Html {
    match attempt.as_ref().map(|run| (run.fix, run.outcome())) {
        Err(why) => problem(why.clone()),
        Ok((_, Some(outcome))) => html! {
            <section class={classes!("verdict", (outcome.mark == FixMark::Right).then_some("right"), (!outcome.mark.is_accepted()).then_some("wrong"))} data-testid="outcome">
                <h2>{ outcome.heading }</h2>
                <p>{ outcome.text }</p>
            </section>
        },
        Ok((fix, None)) => html! { <p class="verdict">{ "Trying: " }{ fix.map(Fix::title) }</p> },
    }
}

fn causes(choices: &[LagCause], on_name: &Callback<LagCause>) -> Html {
    let choice = |cause: LagCause| {
        let facts = cause.row();
        let on_name = on_name.reform(move |_| cause);
        button("answer", format!("cause-{}", facts.id))
            .on(on_name)
            .text(facts.title)
    };
    html! { <section key="causes"><h2>{ "Name the cause" }</h2><div class="answers">{ for choices.iter().copied().map(choice) }</div></section> }
}

fn fixes(title: &'static str, choices: &[Fix], chosen: Option<Fix>, on_fix: &Callback<Fix>) -> Html {
    let choice = |fix: Fix| {
        let on_fix = on_fix.clone();
        let choose = Callback::from(move |event: MouseEvent| {
            // The second half of a double click on a cause must not count as a fix.
            if event.detail() <= 1 {
                on_fix.emit(fix);
            }
        });
        let button = button("answer", "").current((chosen == Some(fix)).then_some("true"));
        button.on(choose).text(fix.title())
    };
    html! { <section key="fixes"><h2>{ title }</h2><div class="answers">{ for choices.iter().copied().map(choice) }</div></section> }
}
