//! The parts of a layout as SVG. However many records a cell has, they are one path for each colour and one text.

use super::failover;
use crate::components::record_chip::svg::{key_dot, tiles};
use crate::components::svg::{boxes, outline, path, polyline, px, rect, text};
use partitura_draw::Rect;
use partitura_run::trouble::Severity;
use partitura_scene::target::Target;
use partitura_scene::views::brokers::cells::{RecordTile, ReplicaCell};
use partitura_scene::views::brokers::columns::{BrokerHead, ControllerSeat};
use partitura_scene::views::brokers::consumer_box::ConsumerBox;
use partitura_scene::views::brokers::consumers::GroupHead;
use partitura_scene::views::brokers::cursors::Flag;
use partitura_scene::views::brokers::excerpt::SummaryRow;
use partitura_scene::views::brokers::grid::Detail;
use partitura_scene::views::brokers::label::Badge;
use partitura_scene::views::brokers::layout::Layout;
use partitura_scene::views::brokers::rows::RowHead;
use partitura_scene::views::brokers::strip::ProducerStrip;
use partitura_scene::views::brokers::warmth::HeatBar;
use std::fmt::Write;
use std::rc::Rc;
use yew::html;
use yew::prelude::*;

/// A part of a layout that can be clicked and focused.
#[derive(PartialEq)]
enum Thing<'l> {
    Broker(&'l BrokerHead),
    Controller(&'l ControllerSeat),
    Partition(&'l RowHead),
    Replica(&'l ReplicaCell),
    Group(&'l GroupHead),
    Consumer(&'l ConsumerBox),
    Producers(&'l ProducerStrip),
}

#[derive(Properties)]
pub(super) struct PartProps {
    pub(super) layout: Rc<Layout>,
    pub(super) target: Target,
    /// Place in the list of the layout.
    pub(super) index: usize,
    pub(super) selected: bool,
    /// Whether the Tab key stops here.
    pub(super) tab: bool,
}

impl PartProps {
    fn thing(&self) -> Option<Thing<'_>> {
        let (layout, at) = (&self.layout, self.index);
        Some(match self.target {
            Target::Broker(_) => Thing::Broker(layout.columns.get(at)?),
            Target::Controller(_) => Thing::Controller(layout.quorum.seats.get(at)?),
            Target::Partition(_) => Thing::Partition(layout.rows.get(at)?),
            Target::Replica(..) => Thing::Replica(layout.cells.get(at)?),
            Target::Consumer(_) => Thing::Consumer(layout.consumers.get(at)?),
            Target::Group => Thing::Group(&layout.group),
            _ => Thing::Producers(&layout.strip),
        })
    }
}

/// Each moment has its own layout, but only the parts that look different are drawn again.
impl PartialEq for PartProps {
    fn eq(&self, other: &Self) -> bool {
        (self.target, self.selected, self.tab) == (other.target, other.selected, other.tab)
            && self.thing() == other.thing()
    }
}

#[component]
pub(super) fn Part(props: &PartProps) -> Html {
    let Some(thing) = props.thing() else {
        return Html::default();
    };
    let (class, title, id, inner) = match thing {
        Thing::Broker(it) => (
            classes!(
                "broker",
                it.status.outline_class(),
                it.disk_trouble.map(Severity::class)
            ),
            &it.title,
            format!("broker-B{}", it.broker.0),
            broker(it),
        ),
        Thing::Controller(it) => (
            classes!("seat", it.down.then_some("gone")),
            &it.badge.title,
            format!("controller-{}", it.number),
            html! { <>{ outline("outline", &it.badge.rect.inset(-3.0), 10.0) }{ badge(&it.badge) }</> },
        ),
        Thing::Partition(it) => (
            classes!("row", it.hot.then_some("hot")),
            &it.title,
            format!("row-P{}", it.partition),
            row(it),
        ),
        Thing::Replica(it) => {
            let class = classes!("cell", it.role.look().0, it.faded.then_some("faded"));
            let id = format!("cell-P{}-B{}", it.partition, it.broker.0);
            (class, &it.title, id, cell(it))
        }
        Thing::Group(it) => (
            classes!("group"),
            &it.title,
            "group".to_owned(),
            html! { <>{ rect("outline", &it.rect.inset(-2.0), 7.0) }{ for it.labels.iter().map(text) }</> },
        ),
        Thing::Consumer(it) => {
            let marks = (it.behind.then_some("behind"), it.idle.then_some("idle"));
            let class = classes!(
                "consumer",
                marks.0,
                marks.1,
                it.severity.map(Severity::class),
                it.status.outline_class()
            );
            (class, &it.title, format!("consumer-{}", it.number), consumer(it))
        }
        Thing::Producers(it) => {
            let class = classes!("producers", it.is_stuck.then_some("stuck"));
            (class, &it.title, "producers".to_owned(), strip(it))
        }
    };
    // A thing is named by the words that it shows, so that a person can say what they see (WCAG 2.5.3).
    html! {
        <g
            class={classes!("thing", class, props.selected.then_some("selected"))}
            role="button"
            tabindex={if props.tab { "0" } else { "-1" }}
            aria-haspopup={props.target.inside().is_none().then_some("menu")}
            aria-description={title.clone()}
            data-target={props.target.hook()}
            data-testid={id}
        >{ inner }</g>
    }
}

fn broker(broker: &BrokerHead) -> Html {
    let mut beats = String::new();
    broker.beats.iter().for_each(|beat| boxes(&mut beats, beat));
    html! {
        <>
            { outline("outline", &broker.rect, 12.0) }
            { for broker.labels.iter().map(text) }
            { for broker.badges.iter().map(badge) }
            { for broker.ring.iter().map(failover::session_ring) }
            { path("pulse", polyline(&broker.pulse)) }
            { for broker.beat_line.iter().map(|line| rect("beat-line", line, 0.0)) }
            { path("beats", beats) }
            { for broker.heat.iter().map(heat_bar) }
        </>
    }
}

fn row(row: &RowHead) -> Html {
    html! {
        <>
            { rect("outline", &row.rect.inset(-3.0), 7.0) }
            { for row.labels.iter().map(text) }
            if let Some(share) = &row.share {
                <g class="of-load" data-testid={format!("share-P{}", row.partition)}>{ text(share) }</g>
            }
            if let Some((track, part)) = &row.bar { { bar(track, part) } }
            if let Some(heat) = &row.heat {
                { heat_bar(&heat.bar) }
                <g data-testid={format!("heat-P{}", row.partition)}>{ for heat.label.iter().map(text) }</g>
            }
            { for row.chips.iter().map(key_dot) }
            { for row.badges.iter().map(badge) }
        </>
    }
}

fn bar(track: &Rect, part: &Rect) -> Html {
    html! { <>{ rect("bar-track", track, track.h / 2.0) }{ rect("bar", part, track.h / 2.0) }</> }
}

fn consumer(consumer: &ConsumerBox) -> Html {
    html! {
        <>
            { outline("outline", &consumer.rect, consumer.rect.h.min(20.0) / 2.0) }
            { for consumer.also.iter().map(|mark| rect("also", mark, 2.0)) }
            { for consumer.labels.iter().map(text) }
            if let Some((x, y)) = consumer.light {
                <circle class={classes!("light", consumer.busy.then_some("busy"))} cx={px(x)} cy={px(y)} r="3" />
            }
        </>
    }
}

fn strip(strip: &ProducerStrip) -> Html {
    html! {
        <>
            { outline("outline", &strip.rect, 10.0) }
            { for strip.vessels.iter().map(|buffer| failover::buffer(buffer, &strip.rect)) }
            { for strip.labels.iter().map(text) }
            if let Some(buffer) = &strip.buffer {
                <g class={classes!("buffer", buffer.full.then_some("is-over"))} data-testid="buffer">
                    { bar(&buffer.track, &buffer.part) }
                    { for buffer.label.iter().map(text) }
                </g>
            }
            <g class="of-hash" data-testid="computation">{ for strip.computation.iter().map(text) }</g>
        </>
    }
}

/// A bar, hatched beyond the capacity.
fn heat_bar(bar: &HeatBar) -> Html {
    let mut hatches = String::new();
    for (from, to) in bar.hatches() {
        let _ = write!(
            hatches,
            "M{} {}L{} {}",
            px(from),
            px(bar.track.bottom()),
            px(to),
            px(bar.track.y)
        );
    }
    let corner = bar.track.h / 2.0;
    html! {
        <g class={classes!("heat-bar", bar.warmth.class())}>
            { rect("bar-track", &bar.track, corner) }
            { rect("bar", &bar.within, corner) }
            { for bar.above.iter().map(|above| rect("beyond", above, 0.0)) }
            { path("hatch", hatches) }
            { rect("capacity", &bar.capacity, 0.0) }
        </g>
    }
}

fn cell(cell: &ReplicaCell) -> Html {
    let corner = (cell.rect.h / 5.0).clamp(2.0, 9.0);
    let warm = cell.warmth.class();
    html! {
        <>
            { outline("outline", &cell.rect, corner) }
            { for warm.map(|warm| outline(classes!("warm-edge", warm), &cell.rect.inset(-2.0), corner + 2.0)) }
            <text class="spoken" x={px(cell.rect.x)} y={px(cell.rect.centre().y)} font-size="10" data-screen-only="">
                { format!("P{} ", cell.partition) }
            </text>
            { for cell.labels.iter().map(text) }
            { records(cell) }
            { for cell.length.iter().map(failover::log_length) }
            if let Some((frame, label)) = &cell.sign {
                <g class={classes!("heat-sign", warm)}>{ rect("frame", frame, frame.h / 2.0) }{ text(label) }</g>
            }
        </>
    }
}

fn records(cell: &ReplicaCell) -> Html {
    let [mut dots, mut ticks, mut slashes, mut lost, mut crosses, mut empty]: [String; 6] = Default::default();
    for tile in &cell.tiles {
        match (tile.dot, tile.acknowledged) {
            (Some(at), false) => _ = write!(dots, "M{} {}h.01", px(at.x), px(at.y)),
            (Some(at), true) => _ = write!(ticks, "M{} {}l3 3 5-6", px(at.x - 4.0), px(at.y)),
            (None, _) => {}
        }
        match (tile.missing, tile.acknowledged) {
            (true, true) => {
                boxes(&mut lost, &tile.rect);
                failover::cross(&mut crosses, &tile.rect);
            }
            (true, false) => slash(&mut slashes, tile),
            (false, _) => {}
        }
    }
    cell.empty_slots
        .iter()
        .for_each(|slot| boxes(&mut empty, &slot.inset(1.0)));
    let watermark = cell.watermark.map(|line| {
        let d = format!("M{} {}V{}", px(line.x), px(line.top), px(line.bottom));
        path(classes!("watermark", line.counts.then_some("counts")), d)
    });
    html! {
        <>
            { tiles(&cell.tiles, cell.letters) }
            { path("unacknowledged", dots) }
            { path("acknowledged", ticks) }
            { path("empty-slot", empty) }
            { path("missing", slashes) }
            { path("lost-record", lost) }
            { path("lost-cross", crosses) }
            { fallen(cell) }
            { for watermark }
            { for cell.cursors.committed.map(|flag| cursor(flag, "committed")) }
            { for cell.cursors.position.map(|flag| cursor(flag, "position")) }
        </>
    }
}

fn slash(path: &mut String, RecordTile { rect, .. }: &RecordTile) {
    let [left, top, right, bottom] = [rect.x, rect.y, rect.right(), rect.bottom()].map(px);
    let _ = write!(path, "M{left} {bottom}L{right} {top}");
}

fn cursor(Flag { x, pole, cloth, beyond }: Flag, class: &'static str) -> Html {
    let (x, out, half) = (px(x), px(cloth.0), px(cloth.1 / 2.0));
    let (top, bottom, end) = (px(pole.0), px(pole.1), px(pole.0 + cloth.1));
    let d = format!("M{x} {bottom}V{top}l{out} {half}L{x} {end}");
    path(classes!("cursor", class, beyond.then_some("beyond")), d)
}

/// Truncated records fall out of the cell once. The jagged line where the log was cut stays for a while.
fn fallen(cell: &ReplicaCell) -> Html {
    let Some(truncated) = &cell.truncated else {
        return Html::default();
    };
    let mut teeth = String::new();
    if let Some(cut) = truncated.cut {
        let _ = write!(teeth, "M{} {}", px(cut.x), px(cut.top));
        let count = ((cut.bottom - cut.top) / 5.0).floor().max(2.0);
        let step = px((cut.bottom - cut.top) / count / 2.0);
        for tooth in 0..count as u32 {
            let side = if tooth % 2 == 0 { 3.0 } else { -3.0 };
            let _ = write!(teeth, "l{side} {step}l{} {step}", -side);
        }
    }
    html! {
        <>
            <g class="fallen" key={truncated.at_us.to_string()} aria-hidden="true">
                { tiles(&truncated.tiles, cell.letters) }
            </g>
            { path("jag", teeth) }
        </>
    }
}

/// The row that sums up what has no place. However many partitions it marks, they are one path for each colour.
pub(super) fn summary_row(summary: &SummaryRow, on_next_page: &Callback<()>) -> Html {
    let marks = summary.marks.chunk_by(|a, b| a.0 == b.0).map(|alike| {
        let mut d = String::new();
        alike.iter().for_each(|(_, mark)| boxes(&mut d, mark));
        path(classes!("summary-mark", alike[0].0.token().trim_start_matches("--")), d)
    });
    let inner = html! {
        <>{ outline("outline", &summary.rect, 8.0) }{ for summary.labels.iter().map(text) }{ for marks }</>
    };
    if !summary.has_pages {
        return html! { <g class="summary" data-testid="summary-row">{ inner }</g> };
    }
    let on_next_page = on_next_page.clone();
    let onclick = on_next_page.reform(|_: MouseEvent| ());
    let onkeydown = move |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.prevent_default();
            event.stop_propagation();
            on_next_page.emit(());
        }
    };
    html! {
        <g class="thing summary" role="button" tabindex="0" aria-description={summary.title.clone()}
            data-testid="summary-row" {onclick} {onkeydown}>
            { inner }
        </g>
    }
}

/// Lanes, hot rows, the path from the producers, captions.
pub(super) fn backdrop(layout: &Layout) -> Html {
    let (mut outer, mut inner, mut blanks) = (String::new(), String::new(), String::new());
    let thin = layout.grid.detail <= Detail::Line;
    for lane in &layout.lanes {
        let into = if lane.inner { &mut inner } else { &mut outer };
        let _ = write!(into, "M{} {}h{}", px(lane.from.x), px(lane.from.y), px(lane.length));
        if let Some(end) = lane.bend {
            let (x, y, top) = (lane.from.x + lane.length, lane.from.y, end.y);
            let r = ((end.x - x) * 0.8).min(8.0);
            let _ = write!(
                into,
                "Q{x} {y} {x} {}V{}Q{x} {top} {} {top}H{}",
                y - r,
                top + r,
                x + r,
                end.x
            );
        }
    }
    for blank in &layout.blanks {
        let _ = write!(blanks, "M{} {}h.01", px(blank.x), px(blank.y));
    }
    let faulty = layout
        .rows
        .iter()
        .filter(|row| row.is_faulty && !layout.grid.parts.close_up);
    html! {
        <g class="backdrop" aria-hidden="true">
            { for layout.rows.iter().filter(|row| row.hot).map(|row| rect("hot-band", &row.band, 10.0)) }
            { for faulty.map(|row| rect("fault-band", &row.band, 10.0)) }
            <path class={classes!("lane", thin.then_some("thin"))} d={outer} />
            <path class="lane inner" d={inner} />
            <path class="lane" d={producer_line(layout)} />
            <path class="blank" d={blanks} />
            { for layout.notes.iter().chain(&layout.quorum.label).map(text) }
            if let Some(lost) = &layout.quorum.lost { <g data-testid="quorum-lost">{ text(lost) }</g> }
        </g>
    }
}

/// From the producers up to the first row.
fn producer_line(layout: &Layout) -> String {
    let Some(top) = layout.lanes.first().filter(|_| layout.grid.buffer.is_none()) else {
        return String::new();
    };
    let (strip, x) = (layout.strip.rect, layout.grid.producer_line_x());
    let top = top.from.y;
    if strip.x > x {
        let y = strip.centre().y;
        let round = format!("V{}Q{x} {top} {} {top}", top + 8.0, x + 8.0);
        format!(
            "M{} {}H{}Q{x} {y} {x} {}{round}",
            px(strip.x),
            px(y),
            px(x + 10.0),
            px(y - 10.0)
        )
    } else {
        format!("M{x} {}V{}Q{x} {top} {} {top}", px(strip.y), top + 8.0, x + 8.0)
    }
}

pub(super) fn badge(badge: &Badge) -> Html {
    html! {
        <g class={classes!("badge", badge.kind.row().0)}>
            <title>{ &badge.title }</title>
            { outline("frame", &badge.rect, 8.0) }
            { text(&badge.label) }
        </g>
    }
}
