//! The lists below the flow: dead letters, blocking and skipped records, and the costs.

use super::{Msg, follow};
use crate::components::band::Band;
use crate::components::button::button;
use crate::components::data_table::{DataTable, TableCell, TableRow};
use crate::components::metric::{Metric, MetricForm};
use crate::components::record_chip::RecordChip;
use partitura_engine::sim::Command;
use partitura_format::{clock_ms, counted, grouped};
use partitura_run::intent::Intent;
use partitura_scene::palette::RecordMark;
use partitura_scene::panel::result::Trial;
use partitura_scene::views::retries::blocked::{BlockingRow, DeadLetterRow, SkippedRow};
use partitura_scene::views::retries::cost::Cost;
use partitura_scene::views::retries::scene::RetriesScene;
use yew::{Callback, Html, html};

/// Renders the record at the start of a row, as a button that follows it.
fn record(tile: &RecordMark, scene: &RetriesScene, on: &Callback<Msg>) -> Html {
    let record = follow(
        button("retries-record", "").title("Follow this record"),
        tile,
        scene,
        on,
    );
    record.html(html! {
        <>
            <RecordChip mark={tile.key.clone()} round=true decorative=true />
            <span>{ tile.name.label() }</span>
        </>
    })
}

pub(super) fn dead_letters(scene: &RetriesScene, on: &Callback<Msg>) -> Html {
    if !scene.switches.has_dead_letters {
        return Html::default();
    }

    let hidden = scene.dead.saturating_sub(scene.letters.len() as u64);
    let can_redrive = scene.letters.iter().any(|letter| !letter.is_leaving);
    let all = on.reform(|_| Msg::Intent(Intent::Act(Command::Redrive(None))));
    let all = button("quiet", "redrive-all")
        .screen_only()
        .disabled(!can_redrive)
        .title("Send all of them to the topic again")
        .on(all);
    let is_fixed = scene.switches.poison.is_none();

    html! {
        <Band
            plain=true
            class="retries-part"
            label="Dead letters"
            title={html! { <>{ "Dead letters " }<small class="tabular">{ grouped(scene.dead) }</small></> }}
            after_title={all.text("Redrive all")}
            test_id="dead-letters"
        >
            if scene.letters.is_empty() {
                <p class="empty">
                    { "None. Records that fail their last attempt come here. Their headers say why." }
                </p>
            } else {
                if !is_fixed {
                    <p class="retries-note">{ "The bug is still there: records that you send back fail again." }</p>
                }
                <ul class="retries-list">{ for scene.letters.iter().map(|letter| row(letter, scene, on)) }</ul>
            }
            if hidden > 0 { <p class="retries-note">{ counted(hidden, "more letter") }{ " not shown" }</p> }
        </Band>
    }
}

fn row(letter: &DeadLetterRow, scene: &RetriesScene, on: &Callback<Msg>) -> Html {
    let (partition, offset) = letter.at;
    let redrive = on.reform(move |_| Msg::Intent(Intent::Act(Command::Redrive(Some((partition, offset))))));
    let name = letter.tile.name.label();
    let redrive = button("quiet", "redrive")
        .screen_only()
        .disabled(letter.is_leaving)
        .label(format!("Redrive {name}"))
        .on(redrive);
    html! {
        <li key={format!("{partition}:{offset}")} data-testid="dead-letter">
            { record(&letter.tile, scene, on) }
            <span class="retries-what">
                <code>{ letter.error }</code>
                <span>
                    { format!("P{partition} @ {offset} · {}", counted(letter.attempts.into(), "attempt")) }
                    if letter.redrives > 0 {
                        { format!(" · sent back {} before", counted(letter.redrives.into(), "time")) }
                    }
                </span>
                <span>
                    { "first failed " }
                    <span class="mono">{ clock_ms(letter.first_failed_us) }</span>{ format!(", {} ago", letter.age) }
                </span>
            </span>
            { redrive.text(if letter.is_leaving { "on its way" } else { "Redrive" }) }
        </li>
    }
}

pub(super) fn blocked_partitions(scene: &RetriesScene, on: &Callback<Msg>) -> Html {
    if scene.blocking.is_empty() {
        return Html::default();
    }
    html! {
        <Band plain=true class="retries-part" label="Blocked" title={Html::from("Blocked")} test_id="stands">
            <ul class="retries-list">{ for scene.blocking.iter().map(|stands| blocked_partition(stands, scene, on)) }</ul>
        </Band>
    }
}

fn blocked_partition(stands: &BlockingRow, scene: &RetriesScene, on: &Callback<Msg>) -> Html {
    html! {
        <li key={stands.location.clone()} aria-label={stands.description()} data-testid="stand">
            { record(&stands.tile, scene, on) }
            <span class="retries-what">
                <strong>{ stands.what.clone() }</strong>
                <span>
                    { "since " }
                    <span class="mono">{ clock_ms(stands.since_us) }</span>{ format!(", for {}", stands.blocked_for) }
                </span>
                <span>
                    <code>{ stands.error }</code>
                    { format!(" · {}, the next {}", counted(stands.attempts.into(), "attempt"), stands.next) }
                </span>
            </span>
            <span class="retries-behind">
                <Metric form={MetricForm::ValueFirst} value={stands.behind} name="wait behind it" value_id="behind" />
            </span>
        </li>
    }
}

pub(super) fn skipped(scene: &RetriesScene, on: &Callback<Msg>) -> Html {
    if scene.skipped.is_empty() {
        return Html::default();
    }
    let row = |skipped: &SkippedRow| {
        html! {
            <li key={format!("{} {}", skipped.location, skipped.at_us)} data-testid="skipped">
                { record(&skipped.tile, scene, on) }
                <span class="retries-what">
                    <span>{ &skipped.location }</span>
                    <span class="mono">{ clock_ms(skipped.at_us) }</span>
                </span>
            </li>
        }
    };
    html! {
        <Band plain=true class="retries-part" label="Recently skipped" title={Html::from("Recently skipped")}>
            <ul class="retries-list short">{ for scene.skipped.iter().map(row) }</ul>
        </Band>
    }
}

pub(super) fn costs(scene: &RetriesScene, is_one: bool, on: &Callback<Msg>) -> Html {
    let row = |cost: &Cost| {
        let name = TableCell::heading(html! { <>{ cost.name }<small>{ &cost.about }</small></> });
        let count = TableCell::count(cost.count).class((cost.count > 0).then_some("some"));
        TableRow::new([name, count.test_id(format!("cost-{}", cost.id))])
    };
    let compare = |trial: &Trial| {
        let wanted = trial.clone();
        button("quiet", format!("compare-{}", trial.title.replace(' ', "-")))
            .on(on.reform(move |_| Msg::Compare(wanted.clone())))
            .text(trial.title.clone())
    };
    let title = html! { <>{ "What it costs" }<small>{ "records of this run" }</small></> };
    html! {
        <Band plain=true class="retries-part retries-costs" label="What it costs" {title}>
            <DataTable ruled=true rows={scene.costs.iter().map(row).collect::<Vec<_>>()} />
            if is_one {
                <p class="retries-compare" data-screen-only="">
                    <span>{ "Compare with" }</span>
                    { for scene.trials.iter().map(compare) }
                </p>
            }
        </Band>
    }
}
