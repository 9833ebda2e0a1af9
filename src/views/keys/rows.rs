//! A row for each partition, with its load and a marker on the partition of the typed key.

use super::explorer::{Explorer, ExplorerMsg};
use super::symptom::RunSymptom;
use crate::components::button::button;
use crate::components::data_table::{DataTable, TableCell, TableRow, headings};
use crate::components::icon::{Icon, icon_svg};
use crate::components::metric::MetricDisplay;
use crate::components::record_chip::RecordChip;
use partitura_draw::KeyMark;
use partitura_engine::setup::{Setting, SettingKind};
use partitura_format::{counted, grouped};
use partitura_run::derived::symptom::Heat;
use partitura_scene::views::keys::MAX_PARTITIONS;
use partitura_scene::views::keys::change::MoveRow;
use partitura_scene::views::keys::metrics::{LoadMetrics, PartitionLoad, TopKey};
use partitura_scene::views::keys::text::both_ends;
use web_sys::{Event, HtmlInputElement};
use yew::{Callback, Context, Html, InputEvent, TargetCast, classes, html};

/// The maximum number of partitions at which the rows still have space for the names of their keys.
const SPACIOUS: usize = 16;

impl Explorer {
    /// Renders the middle of the view: the load per partition, and the effect of changing the partition count.
    pub(super) fn middle(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let n = self.partition_count(ctx.props());
        let run_count = props.run.partitions;
        // The partition of the typed key with `n` partitions, and with as many as the run has.
        let (here, in_run) = self.key_move(props, n, run_count.max(1)).unzip();
        // If the counts differ, the rows also mark where the key was with the run's count.
        let before = if n == run_count {
            None
        } else {
            in_run.map(|partition| (partition, run_count))
        };
        // The run's symptoms apply only to its own keys and partition count.
        let is_of_run = n == run_count && !self.is_own;
        let set = ctx.link().callback(ExplorerMsg::Partitions);
        html! {
            <main class="keys-middle">
                <header class="keys-head">
                    <div>
                        <h2>{ "Load of each partition" }</h2>
                        <p>
                            { self.about_bars(props) }
                            { " Each bar is the share of the load that a partition gets. The line is a fair share." }
                        </p>
                        <p class="keys-symptom"><RunSymptom /></p>
                    </div>
                    <div class="keys-count">
                        { stepper("Partitions", "keys-n", n, MAX_PARTITIONS, &set) }
                        <p class="keys-of-run">
                            if n == run_count {
                                { "as in the run" }
                            } else {
                                { button("", "keys-as-in-run").on(ctx.link().callback(|_| ExplorerMsg::AsInRun))
                                    .text(format!("Use the run’s {run_count}")) }
                            }
                        </p>
                    </div>
                </header>
                { rows(&self.metrics, &self.key, here, before, is_of_run) }
                { self.changing(ctx) }
                { without_key() }
            </main>
        }
    }
}

/// Parses the number in the event's input field. Returns 1 if it is not a number.
fn typed(event: &Event) -> u32 {
    let field: HtmlInputElement = event.target_unchecked_into();
    let number = partitura_format::typed_decimal(&field.value());
    number.and_then(|number| number.parse().ok()).unwrap_or(1)
}

/// Renders a number field with a slider and minus and plus buttons.
pub(super) fn stepper(label: &'static str, id: &'static str, n: u32, max: u32, set: &Callback<u32>) -> Html {
    let set_to = |to: u32| set.reform(move |_| to);
    // The slider covers only the small numbers, and the field takes the rest. The style sheet fills the slider's track
    // up to `--at`.
    let slider_max = max.min(64);
    let percent = n.min(slider_max).saturating_sub(1) * 100 / (slider_max - 1);
    html! {
        <div class="keys-stepper" role="group" aria-label={label}>
            <span>{ label }</span>
            <input
                type="range"
                min="1"
                max={slider_max.to_string()}
                aria-label={label}
                style={format!("--at: {percent}%")}
                value={n.min(slider_max).to_string()}
                oninput={set.reform(|event: InputEvent| typed(&event))}
            />
            { button("quiet square", "").label("One fewer").disabled(n <= 1).on(set_to(n.saturating_sub(1))).text("−") }
            <input
                class="field mono"
                type="text"
                inputmode="numeric"
                aria-label={label}
                data-testid={id}
                value={n.to_string()}
                onchange={set.reform(|event: Event| typed(&event))}
            />
            { button("quiet square", "").label("One more").disabled(n >= max).on(set_to(n + 1)).text("+") }
        </div>
    }
}

pub(super) fn tile(tile: &KeyMark, title: &str) -> Html {
    html! { <RecordChip mark={tile.clone()} round=true title={title.to_owned()} /> }
}

/// Renders a row for each partition. `here` is the partition of the typed `key`. If the run has another partition
/// count, `before` is the key's partition there, and that count. If `is_of_run`, the rows also show the run's symptoms.
fn rows(metrics: &LoadMetrics, key: &str, here: Option<u32>, before: Option<(u32, u32)>, is_of_run: bool) -> Html {
    let many = metrics.rows.len() > SPACIOUS;
    let class = if many { "keys-rows many" } else { "keys-rows" };
    // The style sheet moves the marker to the row `--here`, and draws the line of a fair share at `--fair`.
    let style = format!("--here: {}; --fair: {}%", here.unwrap_or_default(), metrics.fair_at);
    let row = |(index, one): (usize, &PartitionLoad)| {
        let index = index as u32;
        let was = before
            .filter(|(partition, _)| *partition == index && Some(index) != here)
            .map(|(_, run_count)| run_count);
        let symptom = html! { if is_of_run { <RunSymptom partition={u16::try_from(index).ok()} /> } };
        row(index, one, key, Some(index) == here, was, many, symptom)
    };
    html! {
        <ol {class} {style} data-testid="keys-rows" aria-label="Partitions">
            { for metrics.rows.iter().enumerate().map(row) }
            if !many && here.is_some() { <li class="keys-mark" aria-hidden="true"></li> }
        </ol>
    }
}

/// Renders the load of one partition. `here` says whether the typed key is in it. If the key is elsewhere now, but is
/// here with the run's partition count, `was` is that count. With `many` rows, each is compact.
fn row(index: u32, row: &PartitionLoad, key: &str, here: bool, was: Option<u32>, many: bool, symptom: Html) -> Html {
    let heat = match row.heat {
        Heat::Cool => "",
        Heat::Warm => "warm",
        Heat::Hot | Heat::Over => "hot",
    };
    html! {
        <li
            key={index}
            class={classes!("keys-row", heat, here.then_some("here"), was.map(|_| "was"))}
            data-testid={format!("keys-P{index}")}
        >
            <span class="keys-p">{ "P" }{ index }</span>
            <span class="mono keys-share" translate="no">{ &row.share }</span>
            <span class="keys-bar"><i style={format!("width: {}%", row.bar)}></i></span>
            // The share as a multiple of a fair share.
            <span class="keys-over mono" translate="no">{ &row.over }<small>{ heat }</small></span>
            if many {
                if here { <span class="keys-here">{ key }</span> }
            } else {
                <span class="keys-tiles">
                    if here { <span class="keys-here">{ if key.is_empty() { "the empty key" } else { key } }</span> }
                    if let Some(count) = was { <span class="keys-was">{ format!("was here with {count}") }</span> }
                    { symptom }
                    { for row.tiles.iter().map(|(sign, text)| tile(sign, text)) }
                </span>
                <span class="keys-of mono" translate="no">
                    { if row.keys == 0 { "no key".to_owned() } else { counted(row.keys, "key") } }
                </span>
            }
        </li>
    }
}

impl Explorer {
    /// Renders the right panel of the view: the source of the keys, and the skew metrics.
    pub(super) fn load_panel(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let choice = |own: bool, title: &'static str, id: &'static str| {
            let choose = link.callback(move |_| ExplorerMsg::Own(own));
            button("choice", id).pressed(self.is_own == own).on(choose).text(title)
        };
        html! {
            <section class="panel right keys-load" aria-label="Source of the keys">
                <div class="panel-body">
                    <p class="eyebrow">{ "Source of the keys" }</p>
                    <div class="choices keys-choices" role="group" aria-label="Source of the keys">
                        { choice(false, "This run", "keys-run") }
                        { choice(true, "My data", "keys-own") }
                    </div>
                    if self.is_own { { self.own_part(ctx) } } else { { of_run(ctx) } }
                    if !self.is_own || self.has_metrics() { { self.metrics_part(ctx) } }
                </div>
            </section>
        }
    }

    /// Whether the person's own data have keys or partitions.
    pub(super) fn has_metrics(&self) -> bool {
        self.own
            .as_ref()
            .is_some_and(|own| !own.import.keys.is_empty() || !own.import.key_partitions.is_empty())
    }

    /// Renders how skewed the load is, and the table of the busiest keys.
    fn metrics_part(&self, ctx: &Context<Self>) -> Html {
        let metrics = &self.metrics;
        let more = metrics.keys.saturating_sub(metrics.top.len() as u64);
        let warns = metrics.heat != Heat::Cool;
        let head = headings(["Key", "Share", "Partition"]);
        let rows: Vec<_> = metrics.top.iter().map(|key| top_key(ctx, key)).collect();
        html! {
            <>
                <dl class="totals keys-totals">
                    <MetricDisplay name="Max ÷ mean" value={metrics.skew.clone()} mono=true {warns} value_id="keys-skew" />
                </dl>
                if let Some(busiest) = &metrics.busiest {
                    <p class="keys-said">{ busiest }{ " A fair share is " }{ &metrics.fair }{ "." }</p>
                }
                if let Some(hottest) = &metrics.hottest {
                    <p class="keys-said strong-said" data-testid="keys-hottest">{ hottest }</p>
                }
                <h3 class="keys-title">{ "Busiest keys" }</h3>
                <DataTable class="keys-top" test_id="keys-top" hides_head=true {head} {rows} />
                if more > 0 { <p class="empty">{ format!("and {}", counted(more, "more key")) }</p> }
            </>
        }
    }
}

/// Renders the table row of one of the busiest keys. A click on it enters that key as the typed key.
fn top_key(ctx: &Context<Explorer>, key: &TopKey) -> TableRow {
    let text = key.text.clone();
    let asked = ctx.link().callback(move |_| ExplorerMsg::Key(text.clone()));
    let name = if key.text.is_empty() {
        "the empty key".to_owned()
    } else {
        both_ends(&key.text)
    };
    let name = html! { <span class="keys-name">{ name }<i style={format!("width: {}%", key.bar)}></i></span> };
    let show = button("", "").title("Show its partition").on(asked);
    TableRow::new([
        TableCell::new(show.html(html! { <>{ tile(&key.tile, &key.text) }{ name }</> })),
        TableCell::new(&key.share).class("mono"),
        TableCell::new(format!("P{}", key.partition)).class("mono"),
    ])
}

/// Renders how many keys the run sends, and with which distribution.
fn of_run(ctx: &Context<Explorer>) -> Html {
    let run = &ctx.props().run;
    html! {
        <div class="keys-source">
            <p class="keys-said">
                { "This run sends " }
                { counted(run.keys.len() as u64, "key") }{ ", keys = " }<code translate="no">{ &run.distribution }</code>{ "." }
            </p>
            if let Some(note) = &run.note { <p class="keys-verdict warns"><span>{ note }</span></p> }
            if run.keys.is_empty() {
                <p class="empty">{ "This run only sends the records that its scenario lists." }</p>
            }
        </div>
    }
}

impl Explorer {
    /// Renders which keys move if the topic goes from `n` partitions to `m`.
    pub(super) fn changing(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let n = self.partition_count(props);
        let m = self.target_partition_count(props);
        let change = &self.change;
        let typed_key_move = match self.key_move(ctx.props(), n, m) {
            None => "–".to_owned(),
            Some((from, to)) if from == to => format!("stays in P{from}"),
            Some((from, to)) => format!("P{from} → P{to}"),
        };
        let set = ctx.link().callback(ExplorerMsg::To);
        html! {
            <section class="keys-change" aria-label="Another number of partitions" data-testid="keys-change">
                <header class="keys-head">
                    <h2>{ format!("From {n} partitions to {m}") }</h2>
                    { stepper("to", "keys-m", m, 2 * MAX_PARTITIONS, &set) }
                </header>
                <dl class="totals keys-totals">
                    <MetricDisplay
                        name="Keys that move"
                        value={change.keys_part.clone()}
                        note={change.keys.clone()}
                        value_id="keys-moved"
                    />
                    <MetricDisplay name="Load that moves" value={change.load_part.clone()} />
                    <MetricDisplay name="Your key" value={typed_key_move} value_id="keys-yours" />
                </dl>
                // What the change does to order, joins and state stores, and why that many keys move.
                <p>{ &change.breaks }</p>
                if let Some(why) = &change.why { <p class="keys-why">{ why }</p> }
                if !change.rows.is_empty() {
                    <ol class="keys-moves" data-testid="keys-moves" aria-label="Keys that move, the busiest first">
                        { for change.rows.iter().map(moving) }
                        if change.more > 0 {
                            <li class="keys-more">{ format!("and {} more", grouped(change.more)) }</li>
                        }
                    </ol>
                }
                { self.play(ctx, m) }
            </section>
        }
    }

    /// Renders the button that grows the run's topic to `target_count` partitions, with its effect or the reason why it
    /// is disabled.
    fn play(&self, ctx: &Context<Self>, target_count: u32) -> Html {
        let run_count = ctx.props().run.partitions;
        // The limit of the setting `partitions`, which is always a number.
        let max_count = match Setting::PARTITIONS.kind {
            SettingKind::Number { max, .. } => max as u32,
            _ => run_count,
        };
        let refused = if target_count <= run_count {
            Some(format!(
                "The run has {run_count} partitions, and Kafka cannot remove any."
            ))
        } else if target_count > max_count {
            Some(format!("A run can have at most {max_count} partitions."))
        } else {
            None
        };
        let effect = format!("The run continues with {target_count} partitions, in the view Flow.");
        html! {
            <p class="keys-do">
                { button("strong", "keys-play").disabled(refused.is_some()).on(ctx.link().callback(|_| ExplorerMsg::Play))
                    .html(html! { <>{ icon_svg(Icon::Play) }{ "Add the partitions" }</> }) }
                <span>{ refused.unwrap_or(effect) }</span>
            </p>
        }
    }
}

/// Renders links to side-by-side runs that compare partitioners for records without a key.
pub(super) fn without_key() -> Html {
    // `differs` is the rest of the link. In it, `at=` is the time to open, and `vs.` marks a setting of the second run.
    let beside = |id: &'static str, differs: &'static str, title: &'static str, about: &'static str| {
        html! {
            <li>
                <a class="quiet" href={format!("#{};{differs}", partitura_lesson::link_to_current("no-key-at-all"))} data-testid={id}>
                    { icon_svg(Icon::Beside) }{ title }
                </a>
                <span>{ about }</span>
            </li>
        }
    };
    html! {
        <section class="keys-change keys-without" aria-label="Records without a key" data-testid="keys-without">
            <h2>{ "Records without a key" }</h2>
            <p>
                { "The producer chooses their partition. It stays with one for a whole batch, so that batches are \
                   large. Each link plays two runs side by side, with different partitioners." }
            </p>
            <ul>
                { beside(
                    "without-round-robin",
                    "at=20.000;vs.partitioner.class=round-robin",
                    "Sticky and round-robin",
                    "Round-robin is as even, but needs three times the batches: see “batches” and “messages” in the \
                     table.",
                ) }
                { beside(
                    "without-adaptive",
                    "replication.factor=1;min.insync.replicas=1;@5.000=slow-disk:b2:60000;at=20.000;\
                     vs.partitioner.class=uniform-sticky",
                    "Adaptive and uniform",
                    "One broker is slow. Kafka’s partitioner since 3.3 (KIP-794) sends it less. That of 2.4 (KIP-480) \
                     does not, and records pile up in the producer: see “acknowledged”.",
                ) }
            </ul>
        </section>
    }
}

fn moving(row: &MoveRow) -> Html {
    html! {
        <li>
            { tile(&row.tile, &row.text) }
            <span class="keys-name">{ &row.text }</span>
            <span class="mono" translate="no">{ &row.share }</span>
            <span class="mono keys-to" translate="no">{ format!("P{} → P{}", row.from_to.0, row.from_to.1) }</span>
        </li>
    }
}
