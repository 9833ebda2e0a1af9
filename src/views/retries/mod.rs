//! The view *Retries*: retry topics, dead letters and blocked partitions. Records in flight have no elements, so its
//! size is bounded.

use super::ViewProps;
use crate::components::button::{Button, button, choice};
use crate::components::icon::{Icon, sign};
use crate::components::number::number;
use crate::context::{Pace, RunContext, use_run};
use crate::panel::events::show_causes_by_id;
use partitura_engine::base::EventId;
use partitura_engine::sim::Command;
use partitura_run::RecordName;
use partitura_run::format::{counted, grouped, moment};
use partitura_run::intent::Intent;
use partitura_scene::palette::RecordMark;
use partitura_scene::panel::result::Trial;
use partitura_scene::retries::cost::Cost;
use partitura_scene::retries::flow::{Arrow, ColumnExit, ColumnKind, TopicColumn, Waiting};
use partitura_scene::retries::followed::{Followed, RecordEvent, RecordPlace};
use partitura_scene::retries::scene::RetriesScene;
use partitura_scene::retries::standing::{LetterRow, SkippedRow, StandRow};
use partitura_scene::retries::switches::{POLICIES, Switches};
use yew::{Callback, Html, component, html};

enum Msg {
    Intent(Intent),
    /// Follows a record. The link names it.
    Follow(Option<RecordName>),
    WhyOf(EventId),
    Compare(Trial),
    OpenLesson(&'static str),
}

fn update(context: &RunContext, msg: Msg) {
    match msg {
        Msg::Intent(intent) => context.execute(intent),
        Msg::Follow(record) => context.change(|page| (page.layout.record, page.is_touched) = (record, true)),
        Msg::WhyOf(event) => show_causes_by_id(context, event),
        Msg::Compare(trial) => context.compare(&trial),
        Msg::OpenLesson(id) => context.open_lesson(id),
    }
}

#[component]
pub fn RetriesView(&ViewProps { side }: &ViewProps) -> Html {
    let context = use_run(Pace::Picture(side));
    let (page, shown) = (context.read(), context.shown(side));
    let run = page.run(side);
    let scene = RetriesScene::of(run, &shown.own_view(run), &shown.palette, page.layout.record.as_ref());
    picture(
        &scene,
        !page.playback.is_comparing(),
        &context.callback_of(side, update),
    )
}

/// `is_one`: no other run is beside this one.
fn picture(scene: &RetriesScene, is_one: bool, on: &Callback<Msg>) -> Html {
    html! {
        <section class="retries" role="group" aria-label="Retries and dead letters" data-testid="retries" tabindex="0">
            { head(&scene.switches, is_one, on) }
            if !scene.has_failed { { invitation(&scene.switches, on) } }
            { flow(scene, on) }
            { stands(scene, on) }
            { skipped(scene, on) }
            <div class="retries-pair">
                <div>
                    { letters(scene, on) }
                    { costs(scene, is_one, on) }
                </div>
                { followed(scene, on) }
            </div>
        </section>
    }
}

fn head(switches: &Switches, is_one: bool, on: &Callback<Msg>) -> Html {
    let policies = POLICIES.map(|(name, ..)| {
        let set = on.reform(move |_| Msg::Intent(Intent::Set("failure.policy", name.to_owned())));
        (name, name == switches.policy, set)
    });
    let about = POLICIES.iter().find(|(name, ..)| *name == switches.policy);
    html! {
        <header class="retries-head">
            <div>
                <h2>{ "Records that cannot be processed" }</h2>
                if let Some((_, _, about)) = about { <p>{ *about }</p> }
            </div>
            if is_one {
                { choice("failure.policy (a change restarts the run)", "policy", &policies) }
            } else {
                <p class="mono">{ switches.policy }</p>
            }
            { causes(switches, on) }
        </header>
    }
}

/// The causes of failures, each with a button to end it.
fn causes(switches: &Switches, on: &Callback<Msg>) -> Html {
    let cause = |words: String, text: &'static str, id: &'static str, name, value: &'static str| {
        let end = on.reform(move |_| Msg::Intent(Intent::Set(name, value.to_owned())));
        html! {
            <li>
                <span>{ sign(Icon::Alert) }{ words }</span>
                { button("quiet", id).on(end).text(text) }
            </li>
        }
    };
    if switches.is_calm() {
        return Html::default();
    }
    html! {
        <ul class="retries-causes" aria-label="Causes of failures">
            if let Some(poison) = &switches.poison {
                { cause(format!("Poison: {poison}"), "Fix the bug", "mend", "poison", "none") }
            }
            if switches.is_down {
                { cause("The service is down".to_owned(), "Start the service", "downstream-up", "downstream", "up") }
            }
            if switches.percent > 0 {
                { cause(
                    format!("{} % of attempts fail", switches.percent),
                    "Stop failures",
                    "percent-off",
                    "failure.percent",
                    "0",
                ) }
            }
        </ul>
    }
}

/// Buttons that make something fail, while nothing has failed.
fn invitation(switches: &Switches, on: &Callback<Msg>) -> Html {
    let make = |id: &'static str, text: &'static str, name: &'static str, value: &str| {
        let (title, value) = (format!("{name} = {value}"), value.to_owned());
        let set = on.reform(move |_| Msg::Intent(Intent::Set(name, value.clone())));
        button("quiet", id).title(title).on(set).text(text)
    };
    let words = if switches.is_calm() {
        "Nothing has failed yet: every record can be processed. Make something fail:"
    } else {
        "Nothing has failed yet. Play the run."
    };
    html! {
        <div class="retries-invitation" data-testid="retries-empty">
            <p>{ words }</p>
            if switches.is_calm() {
                <div>
                    if let Some(poison) = &switches.next_poison {
                        { make("make-poison", "Poison a record", "poison", poison) }
                    }
                    { make("make-failures", "Fail 5 % of attempts", "failure.percent", "5") }
                    { make("make-outage", "Stop the service", "downstream", "down") }
                    if switches.policy != "retry-topics" {
                        <span>{ "The policy above decides what happens then. " }<code>{ "retry-topics" }</code>{ " shows the most." }</span>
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

/// A record at the start of a row, which can be followed.
fn record(tile: &RecordMark, scene: &RetriesScene, on: &Callback<Msg>) -> Html {
    let record = follow(
        button("retries-record", "").title("Follow this record"),
        tile,
        scene,
        on,
    );
    let colour = format!("tile {}", tile.colour);
    record.html(html! {
            <>
                <i class={colour} aria-hidden="true">{ tile.letter.clone() }</i>
                <span>{ tile.name.words() }</span>
            </>
    })
}

/// A button that follows that record, or stops following it.
fn follow(button: Button, tile: &RecordMark, scene: &RetriesScene, on: &Callback<Msg>) -> Button {
    let chosen = scene.chosen.as_ref().is_some_and(|(name, _)| *name == tile.name);
    let name = tile.name.clone();
    button
        .pressed(chosen)
        .on(on.reform(move |_| Msg::Follow((!chosen).then(|| name.clone()))))
}

fn letters(scene: &RetriesScene, on: &Callback<Msg>) -> Html {
    if !scene.switches.has_dead_letters {
        return Html::default();
    }
    let hidden = scene.dead.saturating_sub(scene.letters.len() as u64);
    let can_go = scene.letters.iter().any(|letter| !letter.is_leaving);
    let all = on.reform(|_| Msg::Intent(Intent::Act(Command::Redrive(None))));
    let all = button("quiet", "redrive-all")
        .disabled(!can_go)
        .title("Send all of them to the topic again")
        .on(all);
    let is_mended = scene.switches.poison.is_none();
    html! {
        <section class="retries-part" role="group" aria-label="Dead letters" data-testid="dead-letters">
            <header>
                <h3>{ "Dead letters " }<small class="tabular">{ grouped(scene.dead) }</small></h3>
                { all.text("Redrive all") }
            </header>
            if scene.letters.is_empty() {
                <p class="empty">
                    { "None. Records that fail their last attempt come here. Their headers say why." }
                </p>
            } else {
                if !is_mended {
                    <p class="retries-note">{ "The bug is still there: records that you send back fail again." }</p>
                }
                <ul class="retries-list">{ for scene.letters.iter().map(|letter| row(letter, scene, on)) }</ul>
            }
            if hidden > 0 { <p class="retries-note">{ counted(hidden, "more letter") }{ " not shown" }</p> }
        </section>
    }
}

fn row(letter: &LetterRow, scene: &RetriesScene, on: &Callback<Msg>) -> Html {
    let (partition, offset) = letter.at;
    let redrive = on.reform(move |_| Msg::Intent(Intent::Act(Command::Redrive(Some((partition, offset))))));
    let name = letter.tile.name.words();
    let redrive = button("quiet", "redrive")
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
                    if letter.redrives > 0 { { format!(" · sent back {} before", counted(letter.redrives.into(), "time")) } }
                </span>
                <span>{ "first failed " }<span class="mono">{ moment(letter.first_failed_us) }</span>{ format!(", {} ago", letter.age) }</span>
            </span>
            { redrive.text(if letter.is_leaving { "on its way" } else { "Redrive" }) }
        </li>
    }
}

fn stands(scene: &RetriesScene, on: &Callback<Msg>) -> Html {
    if scene.stands.is_empty() {
        return Html::default();
    }
    html! {
        <section class="retries-part" role="group" aria-label="Blocked" data-testid="stands">
            <header><h3>{ "Blocked" }</h3></header>
            <ul class="retries-list">{ for scene.stands.iter().map(|stands| stand(stands, scene, on)) }</ul>
        </section>
    }
}

fn stand(stands: &StandRow, scene: &RetriesScene, on: &Callback<Msg>) -> Html {
    html! {
        <li key={stands.place.clone()} aria-label={stands.words()} data-testid="stand">
            { record(&stands.tile, scene, on) }
            <span class="retries-what">
                <strong>{ stands.what.clone() }</strong>
                <span>
                    { "since " }<span class="mono">{ moment(stands.since_us) }</span>{ format!(", for {}", stands.stood) }
                </span>
                <span>
                    <code>{ stands.error }</code>
                    { format!(" · {}, the next {}", counted(stands.attempts.into(), "attempt"), stands.next) }
                </span>
            </span>
            <span class="retries-behind">
                { number("behind", stands.behind) }
                { " wait behind it" }
            </span>
        </li>
    }
}

fn skipped(scene: &RetriesScene, on: &Callback<Msg>) -> Html {
    if scene.skipped.is_empty() {
        return Html::default();
    }
    let row = |skipped: &SkippedRow| {
        html! {
            <li key={format!("{} {}", skipped.place, skipped.at_us)} data-testid="skipped">
                { record(&skipped.tile, scene, on) }
                <span class="retries-what">
                    <span>{ &skipped.place }</span>
                    <span class="mono">{ moment(skipped.at_us) }</span>
                </span>
            </li>
        }
    };
    html! {
        <section class="retries-part" role="group" aria-label="Recently skipped">
            <header><h3>{ "Recently skipped" }</h3></header>
            <ul class="retries-list short">{ for scene.skipped.iter().map(row) }</ul>
        </section>
    }
}

fn costs(scene: &RetriesScene, is_one: bool, on: &Callback<Msg>) -> Html {
    let row = |cost: &Cost| {
        html! {
            <tr>
                <th scope="row">{ cost.name }<small>{ cost.about.clone() }</small></th>
                <td
                    class={if cost.count > 0 { "mono some" } else { "mono" }}
                    data-testid={format!("cost-{}", cost.id)}
                    data-value={cost.count.to_string()}
                >{ grouped(cost.count) }</td>
            </tr>
        }
    };
    html! {
        <section class="retries-part retries-costs" role="group" aria-label="What it costs">
            <header><h3>{ "What it costs" }<small>{ "records of this run" }</small></h3></header>
            <table class="figures"><tbody>{ for scene.costs.iter().map(row) }</tbody></table>
            if is_one {
                <p class="retries-compare">
                    <span>{ "Compare with" }</span>
                    { for scene.trials.iter().map(|trial| {
                        let (id, wanted) = (format!("compare-{}", trial.title.replace(' ', "-")), trial.clone());
                        button("quiet", id).on(on.reform(move |_| Msg::Compare(wanted.clone()))).text(trial.title.clone())
                    }) }
                </p>
            }
        </section>
    }
}

/// From left to right, or below each other in a narrow window.
fn flow(scene: &RetriesScene, on: &Callback<Msg>) -> Html {
    html! {
        <ol class="flow" data-testid="flow" aria-label="Topics, from the first attempt to the dead letters">
            { for scene.columns.iter().map(|one| html! {
                <>
                    if let Some(arrow) = &one.arrow { { arrow_of(arrow) } }
                    { column(one, scene, on) }
                </>
            }) }
        </ol>
    }
}

fn arrow_of(arrow: &Arrow) -> Html {
    let idle = arrow.failed + arrow.followed == 0;
    html! {
        <li class={if idle { "flow-arrow idle" } else { "flow-arrow" }}>
            <b class="tabular">{ grouped(arrow.failed) }</b>
            <span>{ arrow.words }</span>
            if arrow.followed > 0 { <span class="tabular">{ grouped(arrow.followed) }{ " followed" }</span> }
            <i aria-hidden="true"></i>
        </li>
    }
}

fn column(one: &TopicColumn, scene: &RetriesScene, on: &Callback<Msg>) -> Html {
    let (id, kind, waits) = match one.of {
        ColumnKind::Main => ("flow-main".to_owned(), "main", "waiting"),
        ColumnKind::Tier(tier) => (format!("flow-retry-{tier}"), "tier", "waiting"),
        ColumnKind::DeadLetters => ("flow-dlq".to_owned(), "dead", "dead"),
    };
    let more = one.waiting.saturating_sub(one.cells.len() as u64);
    html! {
        <li class={format!("flow-column {kind}")} data-testid={id.clone()}>
            <h3 class="mono" title={one.topic.clone()} aria-label={one.topic.clone()}>{ shown_name(one) }</h3>
            <p class="flow-about">{ &one.about }</p>
            <p class="flow-waiting">
                { number(&format!("{id}-waiting"), one.waiting) }
                { " " }{ waits }
            </p>
            if one.of != ColumnKind::Main {
                <ul class="flow-cells" aria-label={format!("Records in {}, next due first", one.topic)}>
                    { for one.cells.iter().map(|waiting| cell(waiting, scene, on)) }
                    if more > 0 && !one.cells.is_empty() {
                        <li class="flow-more tabular">{ "+" }{ grouped(more) }</li>
                    }
                </ul>
            }
            if !one.facts.is_empty() {
                <dl class="flow-facts">
                    { for one.facts.iter().map(|(name, value)| html! {
                        <div><dt>{ name.clone() }</dt><dd class="tabular">{ value.clone() }</dd></div>
                    }) }
                </dl>
            }
            <ul class="flow-ends">{ for one.ends.iter().map(|one| end(&id, one)) }</ul>
        </li>
    }
}

fn cell(waiting: &Waiting, scene: &RetriesScene, on: &Callback<Msg>) -> Html {
    let tile = &waiting.tile;
    let class = format!("flow-cell {}{}", tile.colour, if waiting.is_due { " due" } else { "" });
    let cell = button(class, "")
        .title(waiting.words.clone())
        .label(format!("Follow {}", waiting.words));
    html! { <li>{ follow(cell, tile, scene, on).text(tile.letter.clone()) }</li> }
}

fn end(column: &str, end: &ColumnExit) -> Html {
    let (class, icon) = if end.is_good {
        ("good", Icon::Check)
    } else {
        ("bad", Icon::Close)
    };
    let icon = if end.id == "redriven" { Icon::Replay } else { icon };
    html! {
        <li class={class}>
            { sign(icon) }
            { number(&format!("{column}-{}", end.id), end.count) }
            { " " }{ end.words }
        </li>
    }
}

/// Columns beside each other only have space for the ends of the names.
fn shown_name(one: &TopicColumn) -> String {
    let ending = match one.of {
        ColumnKind::Main => return one.topic.clone(),
        ColumnKind::Tier(_) => one.topic.rfind("-retry-"),
        ColumnKind::DeadLetters => one.topic.rfind("-dlq"),
    };
    format!("…{}", ending.map_or("", |place| &one.topic[place..]))
}

fn followed(scene: &RetriesScene, on: &Callback<Msg>) -> Html {
    let Some((name, followed)) = &scene.chosen else {
        if scene.has_failed {
            return html! {
                <section class="retries-part" role="group" aria-label="One record">
                    <p class="empty">{ "Choose a record to see its journey through the topics." }</p>
                </section>
            };
        }
        return Html::default();
    };
    html! {
        <section class="retries-part" role="group" aria-label={format!("The journey of {}", name.words())} data-testid="journey">
            { title(name, followed.as_ref(), on) }
            if let Some(followed) = followed {
                <ol class="journey">{ for followed.places.iter().map(|one| place(one, on)) }</ol>
                { headers(followed) }
            } else {
                <p class="empty">{ "It has not failed yet, or its history was dropped." }</p>
            }
        </section>
    }
}

fn title(name: &RecordName, followed: Option<&Followed>, on: &Callback<Msg>) -> Html {
    let letter = followed.and_then(|followed| followed.dead_letter);
    html! {
        <header>
            if let Some(followed) = followed {
                <i class={format!("tile {}", followed.tile.colour)} aria-hidden="true">{ followed.tile.letter.clone() }</i>
            }
            <h3>
                { name.words() }
                if let Some(followed) = followed { <small data-testid="journey-state">{ followed.state.clone() }</small> }
            </h3>
            if let Some(at) = letter {
                { button("quiet", "redrive-this")
                    .on(on.reform(move |_| Msg::Intent(Intent::Act(Command::Redrive(Some(at))))))
                    .text("Redrive this one") }
            }
            { button("ghost square", "").title("Stop following").label("Stop following")
                .on(on.reform(|_| Msg::Follow(None))).icon(Icon::Close) }
        </header>
    }
}

fn place(place: &RecordPlace, on: &Callback<Msg>) -> Html {
    html! {
        <li data-testid="journey-place">
            <h4><span class="mono">{ place.topic.clone() }</span>{ " " }<small class="mono">{ place.spot.clone() }</small></h4>
            <ul>{ for place.lines.iter().map(|one| line(one, on)) }</ul>
        </li>
    }
}

fn line(line: &RecordEvent, on: &Callback<Msg>) -> Html {
    let (at, event) = (line.at_us, line.event);
    let go = button("link mono", "").title("Go to this moment");
    let why = button("link", "journey-why").label(format!("Why: {}", line.what));
    html! {
        <li class={line.tone}>
            { go.on(on.reform(move |_| Msg::Intent(Intent::GoTo(at)))).text(moment(at)) }
            <span title={line.about}>
                { line.what.clone() }
                if let Some(error) = line.error { { " " }<code>{ error }</code> }
            </span>
            { why.on(on.reform(move |_| Msg::WhyOf(event))).text("Why") }
        </li>
    }
}

fn headers(followed: &Followed) -> Html {
    if followed.headers.is_empty() {
        return Html::default();
    }
    html! {
        <table class="figures retries-headers" data-testid="headers">
            <thead><tr><th scope="col">{ "Header" }</th><th scope="col">{ "Value" }</th></tr></thead>
            <tbody>
                { for followed.headers.iter().map(|(name, value)| html! {
                    <tr><th scope="row"><code>{ *name }</code></th><td class="mono">{ value.clone() }</td></tr>
                }) }
            </tbody>
        </table>
    }
}
