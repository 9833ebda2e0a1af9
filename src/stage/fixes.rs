//! The table that compares the fixes for the hot key. A worker plays them, so the picture goes on.

use crate::browser::is_phone;
use crate::components::button::button;
use crate::components::data_table::{DataTable, TableCell, TableRow, headings};
use crate::components::icon::Icon;
use crate::components::keyed_text::keyed_text;
use crate::context::{Pace, RunContext, use_run};
use crate::worker::{self, JobWorker, spawn_until_dropped};
use futures::future::try_join;
use partitura_engine::base::Micros;
use partitura_format::{clock_s, grouped, time_exact};
use partitura_run::controls::intent::Intent;
use partitura_run::controls::stage::{Fix, FixOutcome, FixTable, StageTab};
use partitura_run::derived::symptom::SymptomKind;
use partitura_run::{Plan, Side};
use partitura_scene::stage::fixes_as_text;
use partitura_worker_jobs::SentRun;
use yew::prelude::*;

#[partitura_component::component]
pub fn FixesTable() -> Html {
    let context = use_run(Pace::Still);
    let before = context.read().playback.before_fixes();
    let comparison = use_state(|| None::<Result<FixTable, String>>);
    let played = use_state_eq(|| None::<Fix>);
    let is_folded = use_state_eq(|| false);
    use_effect_with(before.clone(), {
        let (context, comparison) = (context.clone(), comparison.setter());
        let (played, is_folded) = (played.setter(), is_folded.setter());
        move |before| {
            comparison.set(None);
            played.set(None);
            is_folded.set(false);
            let task = before.clone().map(|(plan, at_us)| {
                spawn_until_dropped(async move { comparison.set(Some(compare(&context, &plan, at_us).await)) })
            });
            move || drop(task)
        }
    });
    let Some((_, at_us)) = before else {
        return html! { <WarmUp /> };
    };

    let row = |outcome: &FixOutcome| {
        let fix = outcome.fix;
        let (set_played, is_folded) = (played.setter(), is_folded.setter());
        let play = context.callback(move |context, _| {
            set_played.set(Some(fix));
            // On a phone and on a slide, the table covers the picture.
            is_folded.set(is_phone() || context.read().layout.is_presenting);
            context.execute(Intent::PlayFix(fix));
        });
        let name = button("link", "")
            .pressed(*played == Some(fix))
            .on(play)
            .text(fix.row());
        TableRow::new([
            TableCell::heading(name),
            TableCell::count(outcome.lag),
            TableCell::new(outcome.trend.to_string()).class(outcome.trend.word()),
            TableCell::count(outcome.out_of_order),
            TableCell::count(outcome.partitions),
            TableCell::count(outcome.at_source),
        ])
    };
    let close = context.on_intent().reform(|_| Intent::CompareFixes(false));
    let unfold = is_folded.setter();
    let (title, body, text) = match &*comparison {
        None => (
            "Fixes".to_owned(),
            html! { <p role="status">{ "Playing each fix…" }</p> },
            None,
        ),
        Some(Err(problem)) => ("Fixes".to_owned(), html! { <p role="alert">{ problem }</p> }, None),
        Some(Ok(FixTable {
            key,
            overload,
            out_of_order_before,
            outcomes,
        })) => {
            let head = headings([
                "Fix",
                "Lag",
                "Trend",
                "Out of order",
                "Partitions for a total",
                "Waiting at source",
            ]);
            let earlier = match *out_of_order_before {
                0 => String::new(),
                count => format!(", when {} had been out of order", grouped(count)),
            };
            let method = format!(
                "Each is played for {} from {}{earlier}. The trend is where it leads. Press one to watch it.",
                time_exact(Fix::PLAYED_US),
                clock_s(at_us)
            );
            let rows = Vec::from_iter(outcomes.iter().map(row));
            let overload = overload.map(|(rate, capacity)| {
                let text = format!("{rate} records a second come in, and all consumers together process {capacity}.");
                html! { <p class="grows">{ text }{ " Spreading the key cannot be enough." }</p> }
            });
            let table = html! { <>{ overload }<DataTable {head} {rows} ruled=true /><p>{ method }</p></> };
            (format!("Fixes for {key}"), table, Some(fixes_as_text(outcomes)))
        }
    };
    html! {
        <section class="fixes" aria-label="The fixes compared" data-testid="fixes">
            <header>
                <h2>{ keyed_text(&title, context.read().playback.run().focus()) }</h2>
                if *is_folded { { button("quiet", "").folded().on(Callback::from(move |_| unfold.set(false))).text("Show") } }
                if let Some(text) = text {
                    { button("ghost", "copy-fixes").on(context.callback(move |context, _| context.copy(text.clone()))).text("Copy") }
                }
                { button("ghost square", "close-fixes").label("Close the table").on(close).icon(Icon::Close) }
            </header>
            if !*is_folded { { body } }
        </section>
    }
}

/// Warms a worker up once a partition falls behind, because that is when people compare the fixes.
#[partitura_component::component]
fn WarmUp() -> Html {
    let context = use_run(Pace::Panel);
    let shown = context.shown(Side::Left);
    let is_behind = shown.symptoms.iter().any(|one| one.kind == SymptomKind::LagGrows);
    if is_behind && context.read().playback.stage_tab() == StageTab::Keys {
        worker::warm_up();
    }
    Html::default()
}

async fn compare(context: &RunContext, plan: &Plan, at_us: Micros) -> Result<FixTable, String> {
    let (file, mut worker) = try_join(context.lesson_file(), JobWorker::start()).await?;
    let run = {
        let page = context.read();
        SentRun::new(
            plan,
            page.playback.run().selection(),
            at_us,
            page.origin.as_deref(),
            &file,
        )
    };
    worker.compare_fixes(run).await
}
