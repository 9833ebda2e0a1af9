//! The view *Groups*: who owns which partition over time. Its size is bounded by the pixels of the chart.

use super::ViewProps;
use super::drawing::{DrawnPicture, PictureChoices, use_choices};
use crate::browser::under;
use crate::components::button::{button, choice};
use crate::components::data_table::{DataTable, TableCell, TableRow, headings};
use crate::components::icon::{Icon, icon_svg};
use crate::components::metric::MetricDisplay;
use crate::components::size::use_size;
use crate::components::symptom_badge::symptom_badge;
use crate::context::{MenuKind, Pace, RunContext, use_run};
use partitura_lesson::ViewId;
use partitura_run::controls::chart::{ChartLanes, ChartWindow};
use partitura_run::controls::intent::Intent;
use partitura_scene::panel::result::Trial;
use partitura_scene::target::Target;
use partitura_scene::views::groups::described::{DescribeTable, command};
use partitura_scene::views::groups::head::{AssignorOption, GroupMetric};
use partitura_scene::views::groups::scene::GroupsScene;
use yew::{Callback, Html, MouseEvent, html, use_node_ref};

enum Msg {
    Chart(ChartLanes, ChartWindow),
    ShowGroup(String),
    /// Opens the menu of a target, at a position in window coordinates.
    Menu(Target, (f64, f64)),
    Compare(Trial),
    Copy(String),
}

fn update(context: &RunContext, msg: Msg) {
    match msg {
        Msg::Chart(lanes, window) => context
            .dispatch::<PictureChoices>()
            .reduce_mut(|own| own.choices.chart = (lanes, window)),
        Msg::ShowGroup(group) => {
            context.change(|page| page.execute(Intent::Show(page.playback.run().with_group(group))));
        }
        Msg::Menu(target, at) => context.change(|page| page.layout.menu = Some((MenuKind::Thing(target), at))),
        Msg::Compare(trial) => context.compare(&trial),
        Msg::Copy(text) => context.copy(text),
    }
}

/// The view *Groups*: the metrics of a consumer group, a chart of who has owned which partition, and the tables of
/// Kafka's tool.
#[partitura_component::component]
pub fn GroupsView(&ViewProps { side }: &ViewProps) -> Html {
    let context = use_run(Pace::Picture(side));
    let is_preview = false;
    let choices = use_choices(is_preview);
    let host = use_node_ref();
    let size = use_size(host.clone());
    let page = context.read();
    let shown = context.shown(side);
    let scene = &GroupsScene::from_run(page.run(side), &shown.view, &shown.marked_symptoms());
    // A group's history is recorded inside its simulated consumers, so a group of real clients has only the tables.
    let is_real = page.run(side).focus().is_group_of_real_clients();
    let on = &context.callback_of(side, update);
    let size = if is_real { None } else { size };
    // The height is only a minimum: the picture grows to fit its lanes.
    let picture = size.map(|(width, _)| html! { <DrawnPicture view={ViewId::Groups} {side} size={(width, 120.0)} /> });
    html! {
        <section
            class="groups"
            role="group"
            aria-label="Consumer groups"
            data-picture=""
            data-testid="groups"
            tabindex="0"
        >
            <header class="groups-head">
                { groups(scene, on) }
                if !is_real { { metrics(&scene.metrics) } }
            </header>
            if !is_real { { rivals(&scene.assignor_options, on) } }
            <section class="groups-chart">
                if !is_real { { chart_choices(choices.chart, on) } }
                <div class="gantt" ref={host} data-testid="gantt">{ picture }</div>
            </section>
            { tables(scene, on) }
        </section>
    }
}

/// Renders the buttons that choose the lanes and the time span of the chart of partition owners. Each choice is its
/// label, whether it is selected, and its click handler.
fn chart_choices((shown, window): (ChartLanes, ChartWindow), on: &Callback<Msg>) -> Html {
    let lane_choice = |name, lanes| {
        let choose = on.reform(move |_: MouseEvent| Msg::Chart(lanes, window));
        (name, shown == lanes, choose)
    };
    let lane_choices = [
        lane_choice("by member", ChartLanes::Members),
        lane_choice("by partition", ChartLanes::Partitions),
    ];
    let windows = ChartWindow::ALL.map(|(option, name)| {
        let choose = on.reform(move |_: MouseEvent| Msg::Chart(shown, option));
        (name, option == window, choose)
    });
    html! {
        <div class="groups-bar">
            <h3>{ "Partition owners" }</h3>
            { choice("Chart", "groups-reading", &lane_choices) }
            { choice("Time span", "groups-window", &windows) }
        </div>
    }
}

/// Renders the group's name, which opens its menu, and buttons that switch to the other groups.
fn groups(scene: &GroupsScene, on: &Callback<Msg>) -> Html {
    let menu = on.reform(|event: MouseEvent| Msg::Menu(Target::Group, under(&event)));
    // This view does not know whether the menu is open, hence `menu(None)`.
    let name = button("ghost", "groups-menu")
        .title("Actions for this group")
        .menu(None)
        .on(menu);
    let group = |(name, state): &(String, &'static str)| {
        let shown = name.clone();
        let show = on.reform(move |_| Msg::ShowGroup(shown.clone()));
        let choice = button("choice", format!("groups-show-{name}"))
            .pressed(*name == scene.group)
            .on(show);
        choice.html(html! { <>{ name.clone() }<small>{ *state }</small></> })
    };
    html! {
            <div class="groups-title">
                <h2>{ name.html(html! { <><small>{ "Group" }</small>{ &scene.group }{ icon_svg(Icon::Chevron) }</> }) }</h2>
                if scene.groups.len() > 1 {
                    <div class="choices" role="group" aria-label="Groups" data-screen-only="">
                        { for scene.groups.iter().map(group) }
                    </div>
                }
                { symptom_badge(scene.mark.as_ref()) }
            </div>
    }
}

fn metrics(metrics: &[GroupMetric]) -> Html {
    let one = |metric: &GroupMetric| {
        html! {
            <MetricDisplay
                name={metric.name}
                value={metric.value.clone()}
                note={metric.note.clone()}
                warns={metric.is_bad}
                test_id={format!("groups-{}", metric.id)}
            />
        }
    };
    html! { <dl class="groups-metrics">{ for metrics.iter().map(one) }</dl> }
}

/// Renders buttons that compare this run side by side with the same run under another assignor.
fn rivals(all: &[AssignorOption], on: &Callback<Msg>) -> Html {
    let one = |rival: &AssignorOption| {
        let trial = rival.trial.clone();
        button("quiet", format!("groups-with-{}", rival.name))
            .title(rival.about)
            .disabled(rival.is_current)
            .current(rival.is_current.then_some("true"))
            .on(on.reform(move |_| Msg::Compare(trial.clone())))
            .text(rival.name)
    };
    html! {
        <div class="groups-rivals" role="group" aria-label="Compare with another assignor" data-screen-only="">
            <span>{ "Compare with" }</span>
            { for all.iter().map(one) }
        </div>
    }
}

fn tables(scene: &GroupsScene, on: &Callback<Msg>) -> Html {
    html! {
        <>
            if let Some(offsets) = &scene.offsets {
                { table(command(&scene.group, false), "offsets", offsets, Some(&scene.lags), on) }
            } else {
                <p class="groups-other">{ "This group reads another topic. The view Flow shows its progress." }</p>
            }
            { table(command(&scene.group, true), "members", &scene.members, None, on) }
        </>
    }
}

/// Renders the output of a Kafka tool as a table, below the command that prints it. `lags` has the lag in time of each
/// row, which becomes an extra column.
fn table(
    command: String,
    id: &'static str,
    printed: &DescribeTable,
    lags: Option<&Vec<String>>,
    on: &Callback<Msg>,
) -> Html {
    let copied = printed.clone();
    let copy = button("quiet", format!("groups-copy-{id}"))
        .screen_only()
        .on(on.reform(move |_| Msg::Copy(copied.text())));
    let mut head = headings(printed.columns.iter().copied());
    let cells = |row: &Vec<String>| row.iter().map(TableCell::new).collect();
    let mut rows: Vec<Vec<TableCell>> = printed.rows.iter().map(cells).collect();
    // Insert the time lag next to the tool's own `LAG` column.
    if let Some((lags, lag_column)) = lags.zip(printed.columns.iter().position(|column| *column == "LAG")) {
        let about = "Age of the oldest record that is not committed. Kafka's tool does not show it";
        head.insert(
            lag_column + 1,
            TableCell::heading("lag in time").class("ours").title(about),
        );
        for (row, lag) in rows.iter_mut().zip(lags) {
            row.insert(lag_column + 1, TableCell::new(lag).class("ours"));
        }
    }
    html! {
        <section class="groups-table" data-testid={format!("groups-{id}")}>
            <div class="groups-bar">
                <h3 class="mono" translate="no">{ command }</h3>
                { copy.text("Copy") }
            </div>
            if let Some(warning) = &printed.warning { <p class="mono warn">{ warning }</p> }
            <div class="groups-scroll" tabindex="0" role="region" aria-label={format!("Table of {id}")}>
                <DataTable class="mono" {head} rows={rows.into_iter().map(TableRow::new).collect::<Vec<_>>()} />
            </div>
        </section>
    }
}
