//! The panel *Result*: counts, the records behind them, and trials with one changed setting.

use super::events::show_causes_by_id;
use super::search_settings;
use crate::components::button::button;
use crate::components::data_table::{DataTable, TableCell, TableRow, headings};
use crate::components::icon::{Icon, icon_svg};
use crate::components::record_chip::RecordChip;
use crate::context::{Pace, PageState, RunContext, use_run};
use partitura_engine::base::{EventId, Micros};
use partitura_engine::observe::Metric;
use partitura_engine::sim::Selection;
use partitura_engine::trace::LedgerColumn;
use partitura_format::{clock_ms, counted, grouped};
use partitura_lesson::{IntendedSymptom, IntendedSymptoms};
use partitura_run::controls::intent::Intent;
use partitura_run::derived::symptom::{Bottleneck, BottleneckCause};
use partitura_scene::panel::result as scene;
use partitura_scene::panel::result::{
    KeptResult, LINES, LISTED, LedgerRow, MergedRow, ResultLine, ResultMetrics, Trial,
};
use std::rc::Rc;
use web_sys::{Event, HtmlSelectElement};
use yew::{Callback, Html, Properties, TargetCast, classes, html, use_state};
use yewdux::{Store, use_store};

#[derive(Default, Clone, PartialEq, Store)]
struct ResultState {
    /// The column whose records are listed.
    column: Option<LedgerColumn>,
    /// The version of the run (`counts.versions`) for which this is valid, the first result, and the trial that is
    /// compared with it.
    tried: Option<(u64, Rc<KeptResult>, Trial)>,
}

impl ResultState {
    fn tried(&self, page: &PageState) -> Option<(Rc<KeptResult>, Trial)> {
        let (version, kept, trial) = self.tried.clone()?;
        (version == page.counts.versions).then_some((kept, trial))
    }
}

/// The tab *Result*: the ledger of the run, its bottleneck, and the trials, which play it again with other settings.
#[partitura_component::component]
pub(super) fn ResultPanel() -> Html {
    let context = use_run(Pace::Panel);
    let (state, dispatch) = use_store::<ResultState>();
    let page = context.read();
    let run = page.panel_run();
    let palette = context.shown(page.layout.side).palette.clone();
    // While a trial is playing: the result of the original run, and that trial.
    let kept = state.tried(&page);
    // A bottleneck is pointed out only outside lessons, and only if the scenario does not cause lag on purpose.
    let is_own_design = !page.playback.is_lesson() && !page.playback.intended().has(IntendedSymptom::Lag);
    let bottleneck = if is_own_design { run.bottleneck() } else { None };
    let is_shown = |found: &Bottleneck| (found.topic, found.group) == (run.focus().topic, run.focus().group);
    // The topic and the group of the bottleneck, whose settings the user can open.
    let selection = bottleneck.as_ref().map(|found| {
        let focus = run.world().on(found.topic, found.group);
        Selection {
            topic: Some(focus.topic().name.clone()),
            group: Some(focus.group().name().to_owned()),
        }
    });
    view(&ResultPanelModel {
        on_settings: context
            .callback(move |context, ()| search_settings(context, selection.clone().unwrap_or_default())),
        bottleneck: bottleneck
            .as_ref()
            .map(|found| (found.headline(run), found.cause.advice())),
        // Any bottleneck but the brokers is a lag that grows.
        has_growing_lag: bottleneck
            .as_ref()
            .is_some_and(|found| is_shown(found) && found.cause != BottleneckCause::Brokers),
        now_us: run.now(),
        metrics: scene::metrics(run.focus()),
        intended: page.playback.intended(),
        is_group_of_real_clients: run.focus().is_group_of_real_clients(),
        has_only_share_groups: run.focus().has_only_share_groups(),
        has_regions: run.focus().mirrored().is_some(),
        // A run that follows a real server cannot be played again.
        trials: if run.is_live() {
            Rc::default()
        } else {
            // A further trial starts from the original run, and not from the trial that is playing.
            let plan = kept.as_ref().map_or(run.plan(), |(kept, _)| &kept.plan);
            scene::trials(plan, run, bottleneck.as_ref()).into()
        },
        kept,
        open: state.column,
        rows: state.column.map_or_default(|column| scene::rows(run, column, &palette)),
        merged: scene::merged(run, &palette),
        on_open: dispatch.reduce_mut_callback_with(|state, column| state.column = column),
        on_why: context.callback(show_causes_by_id),
        on_try: context.callback(try_with),
        on_beside: context.callback(|context, trial| context.compare(&trial)),
        on_close: dispatch.reduce_mut_callback(|state| state.tried = None),
    })
}

/// Plays the run again with other settings, and keeps the first result beside the new one.
pub(super) fn try_with(context: &RunContext, trial: Trial) {
    if context.read().playback.is_comparing() {
        return context.compare(&trial);
    }
    let dispatch = context.dispatch::<ResultState>();
    context.change(|page| {
        // A further trial starts from the first result again, and not from the previous trial.
        let kept = dispatch.get().tried(page).map(|(kept, _)| kept);
        let kept = kept.unwrap_or_else(|| Rc::new(KeptResult::from_run(page.playback.run())));
        let plan = match trial.plan(&kept.plan) {
            Ok(plan) => plan,
            Err(problem) => return page.say(problem),
        };
        let before = page.playback.run_number();
        page.execute(Intent::Play(Box::new(plan), trial.title.clone()));
        // The run number changes only if the plan was accepted.
        if page.playback.run_number() != before {
            dispatch.reduce_mut(|state| state.tried = Some((page.counts.versions, kept, trial)));
        }
    });
}

/// The data and callbacks from which the panel *Result* is rendered.
struct ResultPanelModel {
    /// The headline of the design's bottleneck and the advice for it, if there is one.
    bottleneck: Option<(String, &'static str)>,
    /// Whether the bottleneck is a growing lag of the shown group.
    has_growing_lag: bool,
    /// The current virtual time.
    now_us: Micros,
    /// The metrics of this run.
    metrics: ResultMetrics,
    /// The symptoms that the scenario causes on purpose.
    intended: IntendedSymptoms,
    /// Whether the run has a second region, to which topics are mirrored.
    has_regions: bool,
    /// Whether the group has only real clients as consumers. No broker knows what those have processed.
    is_group_of_real_clients: bool,
    /// Whether share groups read the topic, and the shown consumer group has never had a consumer.
    has_only_share_groups: bool,
    /// The ledger of the previous run, and the trial that is running now.
    kept: Option<(Rc<KeptResult>, Trial)>,
    /// The trials on offer.
    trials: Rc<[Trial]>,
    /// The ledger column whose records are listed.
    open: Option<LedgerColumn>,
    /// The first records of the open column.
    rows: Rc<[LedgerRow]>,
    /// The totals of the most frequent keys.
    merged: Rc<[MergedRow]>,
    /// Called when the user opens the settings of the topic and group with the bottleneck.
    on_settings: Callback<()>,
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

/// Renders the ledger: a table of metrics, the trials on offer, and the records of the metric that is open.
fn view(props: &ResultPanelModel) -> Html {
    let lines = || LINES.iter().zip(props.metrics);
    // The line whose records the user has chosen to list, if any.
    let opened = lines().find(|(line, _)| line.column.is_some() && line.column == props.open);
    let rows: Vec<_> = lines()
        .enumerate()
        // If only share groups read the topic, there is no consumer group to report on.
        .filter(|(_, (line, _))| !(props.has_only_share_groups && line.is_about_group()))
        // A line that is 0 now and before the trial is left out, unless it is always shown. Even then, it is left out
        // if it is about what real clients have processed, which no broker knows.
        .filter(|(index, (line, now))| {
            let before = props.kept.as_ref().map_or(0, |(kept, _)| kept.metrics[*index]);
            let is_unknown = props.is_group_of_real_clients && line.needs_application();
            (line.is_always_shown(props.has_regions) && !is_unknown) || before > 0 || *now > 0
        })
        .map(|(index, (line, now))| row(props, index, line, now))
        .collect();
    // During a trial, the table compares two runs.
    let class = classes!(props.kept.is_some().then_some("two"));
    let trials = html! {
        <Trials trials={props.trials.clone()} on_try={props.on_try.clone()} on_beside={props.on_beside.clone()} />
    };
    html! {
        <div class="panel-body ledger" data-testid="ledger">
            if let Some((headline, advice)) = &props.bottleneck {
                <div class="setting-note behind" data-testid="behind">
                    <p><b>{ headline }{ ". " }</b>{ *advice }</p>
                    { button("quiet", "behind-settings").on(props.on_settings.reform(drop)).text("Open its settings") }
                </div>
                { trials.clone() }
            }
            <DataTable ruled=true {class} head={head(props)} {rows} />
            if props.bottleneck.is_none() { { trials } }
            if !props.has_only_share_groups { { merged(&props.merged) } }
            if let Some((line, all)) = opened { { list(props, line.name, all) } }
        </div>
    }
}

/// Renders the head of the table. During a trial, it has a column for the first result and one for the trial.
fn head(props: &ResultPanelModel) -> Vec<TableCell> {
    let Some((kept, trial)) = &props.kept else {
        return headings(["Records", "so far"]);
    };
    let close = button("ghost square", "ledger-close")
        .title("Close the first result")
        .label("Close the first result")
        .on(props.on_close.reform(|_| ()));
    let run_heading =
        |name: &str, at_us| TableCell::heading(html! { <>{ name }<small class="mono">{ clock_ms(at_us) }</small></> });
    vec![
        TableCell::heading(close.icon(Icon::Close)),
        run_heading(&trial.before, kept.at_us),
        run_heading(&trial.title, props.now_us),
        TableCell::heading("±").label("Difference"),
    ]
}

/// Renders the line of `LINES` at `index`, whose value is `now`. During a trial, the first result stands beside it.
fn row(props: &ResultPanelModel, index: usize, line: &'static ResultLine, now: u64) -> TableRow {
    let id = format!("ledger-{}", line.metric.name);
    // A line with a ledger column is a button, which lists the records that it counts.
    let count = match line.column {
        Some(column) => {
            let is_open = props.open == Some(column);
            TableCell::new(html! {
                <button
                    type="button"
                    class="tally mono"
                    aria-expanded={is_open.to_string()}
                    title={format!("List records: {}", line.name)}
                    data-testid={id}
                    data-value={now.to_string()}
                    onclick={props.on_open.reform(move |_| (!is_open).then_some(column))}
                >
                    { grouped(now) }
                </button>
            })
        }
        None => metric(line, now).class("plain").test_id(id),
    };
    // Unprocessed records are also a fault if the lag keeps growing.
    let is_fault = line.is_fault(now, props.intended) || (line.metric == Metric::UNPROCESSED && props.has_growing_lag);
    let count = count.class(is_fault.then_some("bad"));
    let name = TableCell::heading(html! { <>{ line.name }<small>{ line.about }</small></> });
    let Some(before) = props.kept.as_ref().map(|(kept, _)| kept.metrics[index]) else {
        return TableRow::new([name, count]);
    };
    let first = metric(line, before).test_id(format!("ledger-first-{}", line.metric.name));
    TableRow::new([
        name,
        first,
        count,
        TableCell::new(difference(line, before, now)).class("mono"),
    ])
}

/// Renders a table of the records sent, processed and processed late, for each of the most frequent keys.
fn merged(rows: &[MergedRow]) -> Html {
    if rows.is_empty() {
        return Html::default();
    }
    let head = vec![
        TableCell::heading("Totals"),
        TableCell::heading("sent").title("Records sent"),
        TableCell::heading("counted").title("Processed by all consumers together"),
        TableCell::heading("late").title("Processed after a newer record"),
    ];
    let rows: Vec<_> = rows.iter().map(total).collect();
    html! { <DataTable ruled=true class="merged" test_id="merged" {head} {rows} /> }
}

fn total(row: &MergedRow) -> TableRow {
    let subject = TableCell::heading(html! {
        <>
            <RecordChip mark={row.key.clone()} round=true decorative=true />
            <span>{ &row.subject }<small>{ counted(row.partitions.into(), "partition") }</small></span>
        </>
    });
    let [sent, counted, late] = [row.sent, row.counted, row.late].map(TableCell::count);
    TableRow::new([subject, sent, counted, late])
}

fn metric(line: &ResultLine, value: u64) -> TableCell {
    TableCell::new(line.written(value)).class("mono").exact(Some(value))
}

fn difference(line: &ResultLine, before: u64, now: u64) -> String {
    match now.cmp(&before) {
        std::cmp::Ordering::Equal => "0".to_owned(),
        std::cmp::Ordering::Greater => format!("+{}", line.written(now - before)),
        std::cmp::Ordering::Less => format!("−{}", line.written(before - now)),
    }
}

#[derive(PartialEq, Properties)]
struct TrialProps {
    trials: Rc<[Trial]>,
    on_try: Callback<Trial>,
    on_beside: Callback<Trial>,
}

/// The form *Same run, but with …*, which plays the run again with the settings of a trial, alone or beside this one.
#[partitura_component::component]
fn Trials(props: &TrialProps) -> Html {
    let chosen = use_state(|| (0, props.trials.clone()));
    // The state is the chosen index and the list that it refers to. A new list resets the choice to the first trial.
    let (stored_index, stored_trials) = &*chosen;
    let is_same_list = *stored_trials == props.trials;
    let chosen_index = if is_same_list { *stored_index } else { 0 };
    let Some(trial) = props.trials.get(chosen_index).cloned() else {
        return Html::default();
    };
    let on_change = {
        let chosen = chosen.clone();
        let trials = props.trials.clone();
        Callback::from(move |event: Event| {
            let chosen_index = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
            chosen.set((usize::try_from(chosen_index).unwrap_or(0), trials.clone()));
        })
    };
    let option =
        |(index, trial): (usize, &Trial)| html! { <option selected={index == chosen_index}>{ &trial.title }</option> };
    let beside = trial.clone();
    let about = trial.about.clone();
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
                { icon_svg(Icon::Replay) }{ "Run again" }
            </button>
            <button
                type="button"
                class="quiet"
                title="Shows both runs, and a table of the differences"
                data-testid="try-beside"
                onclick={on_beside}
            >
                { icon_svg(Icon::Beside) }{ "Compare both" }
            </button>
        </div>
    }
}

/// Lists the first records of the open column, which has `all` records in total.
fn list(props: &ResultPanelModel, name: &'static str, all: u64) -> Html {
    let more = all.saturating_sub(props.rows.len() as u64);
    // The ledger keeps only the first records of a run, so a column can count records that it cannot list.
    let none = if all == 0 {
        "No records."
    } else {
        "These records are counted, but not listed."
    };
    html! {
        <section class="ledger-rows" aria-label={format!("Records {name}")} data-testid="ledger-rows">
            <h3>{ name }</h3>
            if props.rows.is_empty() { <p class="empty">{ none }</p> }
            <ol>{ for props.rows.iter().map(|row| record(row, &props.on_why)) }</ol>
            // The rest is mentioned only if the list was cut off at its maximum length.
            if more > 0 && props.rows.len() >= LISTED {
                <p class="empty">{ format!("and {}", counted(more, "more record")) }</p>
            }
        </section>
    }
}

/// Renders a record of the ledger as a button, which shows why it is in its column.
fn record(row: &LedgerRow, on_why: &Callback<EventId>) -> Html {
    let event = row.event;
    html! {
        <li>
            <button type="button" title="Why?" onclick={on_why.reform(move |_| event)}>
                <RecordChip mark={row.key.clone()} round=true />
                <span class="ledger-what">
                    <strong>{ &row.subject }</strong>
                    if let Some(value) = &row.value { { " " }{ value } }
                </span>
                <span class="mono">{ &row.location }{ " · " }{ clock_ms(row.at_us) }</span>
            </button>
        </li>
    }
}
