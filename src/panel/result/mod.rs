//! The panel *Result*: counts, the records behind them, and trials with one changed setting.

use super::events::show_causes_by_id;
use crate::components::icon::{Icon, sign};
use crate::context::{Pace, PageState, RunContext, use_run};
use partitura_engine::base::{EventId, Micros};
use partitura_engine::trace::LedgerColumn;
use partitura_run::format::{counted, grouped, moment};
use partitura_run::intent::Intent;
use partitura_scene::panel::result as scene;
use partitura_scene::panel::result::{
    KeptResult, LINES, LISTED, LedgerRow, MergedRow, ResultFigures, ResultLine, Trial,
};
use std::rc::Rc;
use web_sys::{Event, HtmlSelectElement};
use yew::{Callback, Html, Properties, TargetCast, classes, component, html, use_state};
use yewdux::{Store, use_store};

#[derive(Default, Clone, PartialEq, Store)]
struct ResultState {
    /// The column whose records are listed.
    column: Option<LedgerColumn>,
    /// The first result and the trial that is compared with it, with the version of the run that they are for.
    tried: Option<(u64, Rc<KeptResult>, Trial)>,
}

impl ResultState {
    fn tried(&self, page: &PageState) -> Option<(Rc<KeptResult>, Trial)> {
        let (version, kept, trial) = self.tried.clone()?;
        (version == page.counts.versions).then_some((kept, trial))
    }
}

#[component]
pub(super) fn ResultPanel() -> Html {
    let context = use_run(Pace::Panel);
    let (state, dispatch) = use_store::<ResultState>();
    let page = context.read();
    let (run, palette) = (page.panel_run(), context.shown(page.layout.side).palette.clone());
    let kept = state.tried(&page);
    view(&Shown {
        now_us: run.now(),
        figures: scene::figures(run.focus()),
        trials: scene::trials(kept.as_ref().map_or(run.plan(), |(kept, _)| &kept.plan), run).into(),
        kept,
        open: state.column,
        rows: state
            .column
            .map(|column| scene::rows(run, column, &palette))
            .unwrap_or_default(),
        merged: scene::merged(run, &palette),
        on_open: dispatch.reduce_mut_callback_with(|state, column| state.column = column),
        on_why: context.callback(show_causes_by_id),
        on_try: context.callback(try_with),
        on_beside: context.callback(|context, trial| context.compare(&trial)),
        on_close: dispatch.reduce_mut_callback(|state| state.tried = None),
    })
}

/// Plays the run again with other settings, and keeps the first result beside the new one.
fn try_with(context: &RunContext, trial: Trial) {
    if context.read().playback.is_comparing() {
        return context.compare(&trial);
    }
    let dispatch = context.dispatch::<ResultState>();
    context.change(|page| {
        let kept = dispatch.get().tried(page).map(|(kept, _)| kept);
        let kept = kept.unwrap_or_else(|| Rc::new(KeptResult::of(page.playback.run())));
        let plan = match trial.plan(&kept.plan) {
            Ok(plan) => plan,
            Err(problem) => return page.say(problem),
        };
        let before = page.playback.run_number();
        page.execute(Intent::Play(Box::new(plan), trial.title.clone()));
        if page.playback.run_number() != before {
            dispatch.reduce_mut(|state| state.tried = Some((page.counts.versions, kept, trial)));
        }
    });
}

/// What the panel shows, and its callbacks.
struct Shown {
    /// The current virtual time.
    now_us: Micros,
    /// The figures of this run.
    figures: ResultFigures,
    /// The ledger of the previous run, and the trial that is running now.
    kept: Option<(Rc<KeptResult>, Trial)>,
    /// The trials on offer.
    trials: Rc<[Trial]>,
    /// The column whose records are listed.
    open: Option<LedgerColumn>,
    /// The first records of that column.
    rows: Rc<[LedgerRow]>,
    /// The totals of the most frequent subjects.
    merged: Rc<[MergedRow]>,
    /// Called when the user opens or closes the list of a column.
    on_open: Callback<Option<LedgerColumn>>,
    /// Called when the user asks why a record is in its column.
    on_why: Callback<EventId>,
    /// Called when the user restarts the run with a trial's settings.
    on_try: Callback<Trial>,
    /// Called when the user starts a trial beside this run.
    on_beside: Callback<Trial>,
    /// Called when the user closes the comparison with the previous run.
    on_close: Callback<()>,
}

/// Renders the ledger.
fn view(props: &Shown) -> Html {
    let lines = || LINES.iter().zip(props.figures);
    let opened = lines().find(|(line, _)| line.column.is_some() && line.column == props.open);
    html! {
        <div class="panel-body ledger" data-testid="ledger">
            <table class={if props.kept.is_some() { "figures two" } else { "figures" }}>
                { head(props) }
                <tbody>
                    { for lines().enumerate().map(|(place, (line, now))| row(props, place, line, now)) }
                </tbody>
            </table>
            <Trials
                trials={props.trials.clone()}
                on_try={props.on_try.clone()}
                on_beside={props.on_beside.clone()}
            />
            { merged(&props.merged) }
            if let Some((line, all)) = opened { { list(props, line.name, all) } }
        </div>
    }
}

fn head(props: &Shown) -> Html {
    let Some((kept, trial)) = &props.kept else {
        return html! { <thead><tr><th scope="col">{ "Records" }</th><th scope="col">{ "so far" }</th></tr></thead> };
    };
    html! {
        <thead>
            <tr>
                <th scope="col">
                    <button
                        type="button"
                        class="ghost square"
                        title="Close the first result"
                        aria-label="Close the first result"
                        data-testid="ledger-close"
                        onclick={props.on_close.reform(|_| ())}
                    >
                        { sign(Icon::Close) }
                    </button>
                </th>
                <th scope="col">{ &trial.before }<small class="mono">{ moment(kept.at_us) }</small></th>
                <th scope="col">{ &trial.title }<small class="mono">{ moment(props.now_us) }</small></th>
                <th scope="col" aria-label="Difference">{ "±" }</th>
            </tr>
        </thead>
    }
}

fn row(props: &Shown, place: usize, line: &'static ResultLine, now: u64) -> Html {
    let bad = (line.is_bad && now > 0).then_some("bad");
    let (id, value) = (["ledger-", line.id].concat(), now.to_string());
    let count = match line.column {
        Some(column) => {
            let is_open = props.open == Some(column);
            html! {
                <td class={bad}>
                    <button
                        type="button"
                        class="tally mono"
                        aria-expanded={is_open.to_string()}
                        title={["List records: ", line.name].concat()}
                        data-testid={id}
                        data-value={value}
                        onclick={props.on_open.reform(move |_| (!is_open).then_some(column))}
                    >
                        { grouped(now) }
                    </button>
                </td>
            }
        }
        None => html! {
            <td class={classes!("mono", "plain", bad)} data-testid={id} data-value={value}>{ grouped(now) }</td>
        },
    };
    let before = props.kept.as_ref().map(|(kept, _)| kept.figures[place]);
    html! {
        <tr>
            <th scope="row">{ line.name }<small>{ line.about }</small></th>
            if let Some(before) = before {
                <td class="mono" data-testid={["ledger-first-", line.id].concat()}>{ grouped(before) }</td>
                { count }
                <td class="mono">{ difference(before, now) }</td>
            } else {
                { count }
            }
        </tr>
    }
}

/// Renders the merged totals beside the number of records sent.
fn merged(rows: &[MergedRow]) -> Html {
    if rows.is_empty() {
        return Html::default();
    }
    let column = |name: &'static str, about: &'static str| html! { <th scope="col" title={about}>{ name }</th> };
    html! {
        <table class="figures merged" data-testid="merged">
            <thead>
                <tr>
                    <th scope="col">{ "Totals" }</th>
                    { column("sent", "Records sent") }
                    { column("counted", "Processed by all consumers together") }
                    { column("late", "Processed after a newer record") }
                </tr>
            </thead>
            <tbody>{ for rows.iter().map(total) }</tbody>
        </table>
    }
}

fn total(row: &MergedRow) -> Html {
    html! {
        <tr>
            <th scope="row">
                <span class={format!("tile {}", row.tile.1)} aria-hidden="true">{ &row.tile.0 }</span>
                <span>{ &row.subject }<small>{ counted(row.partitions.into(), "partition") }</small></span>
            </th>
            <td class="mono">{ grouped(row.sent) }</td>
            <td class="mono">{ grouped(row.counted) }</td>
            <td class="mono">{ grouped(row.late) }</td>
        </tr>
    }
}

fn difference(before: u64, now: u64) -> String {
    match now.cmp(&before) {
        std::cmp::Ordering::Equal => "0".to_owned(),
        std::cmp::Ordering::Greater => format!("+{}", grouped(now - before)),
        std::cmp::Ordering::Less => format!("−{}", grouped(before - now)),
    }
}

#[derive(PartialEq, Properties)]
struct TrialProps {
    trials: Rc<[Trial]>,
    on_try: Callback<Trial>,
    on_beside: Callback<Trial>,
}

/// The form *Same run, but with …*
#[component]
fn Trials(props: &TrialProps) -> Html {
    let chosen = use_state(|| (0, props.trials.clone()));
    // A new list of trials resets the choice to the first one.
    let place = if chosen.1 == props.trials { chosen.0 } else { 0 };
    let Some(trial) = props.trials.get(place).cloned() else {
        return Html::default();
    };
    let on_change = {
        let (chosen, trials) = (chosen.clone(), props.trials.clone());
        Callback::from(move |event: Event| {
            let place = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
            chosen.set((usize::try_from(place).unwrap_or(0), trials.clone()));
        })
    };
    let option =
        |(index, trial): (usize, &Trial)| html! { <option selected={index == place}>{ &trial.title }</option> };
    let (beside, about) = (trial.clone(), trial.about.clone());
    let on_try = props.on_try.reform(move |_| trial.clone());
    let on_beside = props.on_beside.reform(move |_| beside.clone());
    html! {
        <div class="trial">
            <label>
                <span>{ "Same run, but with" }</span>
                <select class="field" data-testid="trial" onchange={on_change}>
                    { for props.trials.iter().enumerate().map(option) }
                </select>
            </label>
            if !about.is_empty() { <p>{ about }</p> }
            <button type="button" class="quiet" data-testid="try" onclick={on_try}>
                { sign(Icon::Replay) }{ "Run again" }
            </button>
            <button
                type="button"
                class="quiet"
                title="Shows both runs, and a table of the differences"
                data-testid="try-beside"
                onclick={on_beside}
            >
                { sign(Icon::Beside) }{ "Compare both" }
            </button>
        </div>
    }
}

fn list(props: &Shown, name: &'static str, all: u64) -> Html {
    let more = all.saturating_sub(props.rows.len() as u64);
    html! {
        <section class="ledger-rows" aria-label={format!("Records {name}")} data-testid="ledger-rows">
            <h3>{ name }</h3>
            if props.rows.is_empty() { <p class="empty">{ "No records." }</p> }
            <ol>{ for props.rows.iter().map(|row| record(row, &props.on_why)) }</ol>
            if more > 0 && props.rows.len() >= LISTED {
                <p class="empty">{ format!("and {}", counted(more, "more record")) }</p>
            }
        </section>
    }
}

fn record(row: &LedgerRow, on_why: &Callback<EventId>) -> Html {
    let event = row.event;
    html! {
        <li>
            <button type="button" title="Why?" onclick={on_why.reform(move |_| event)}>
                <span class={format!("tile {}", row.colour)}>{ &row.letter }</span>
                <span class="ledger-what">
                    <strong>{ &row.subject }</strong>
                    if let Some(value) = &row.value { { " " }{ value } }
                </span>
                <span class="mono">{ &row.place }{ " · " }{ moment(row.at_us) }</span>
            </button>
        </li>
    }
}
