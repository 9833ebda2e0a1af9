//! The lanes of the chart: the states and partitions of each member, or the owners of each partition.

use super::chart::Axis;
use super::scene::{ChartHistory, ChartMember};
use crate::process::history::member_state;
use crate::symptom_marks::SymptomMark;
use partitura_engine::base::{Micros, PartitionId};
use partitura_engine::trace::{MemberActivity, OwnershipSpan, SpanEnd};
use partitura_format::time_down;
use tiny_sort::stable::sort_by_key;

/// A horizontal lane of the chart, for one member or one partition.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct ChartLane {
    /// The id by which tests find the lane, such as `c4` or `P2`.
    pub(crate) id: String,
    /// The number of the member; `None` in the lane of a partition.
    pub(crate) consumer: Option<u8>,
    /// The lane's name on the left: `consumer 4`, `P2`.
    pub(crate) title: String,
    /// The notes on a member, such as its instance id `worker-1` and its state `working`.
    pub(crate) notes: Vec<String>,
    /// The current symptom of the member or partition. It replaces the note `working`.
    pub(crate) mark: Option<SymptomMark>,
    /// The present state of a member.
    pub(crate) does: Option<MemberActivity>,
    /// Whether the process of the member was killed.
    pub(crate) is_crashed: bool,
    /// The lane's upper edge, in pixels.
    pub(crate) y: f64,
    /// The lane's height, in pixels.
    pub(crate) h: f64,
    /// The member's states over time, as segments of a strip.
    pub(crate) strip: Vec<StateSegment>,
    /// The ownership periods. Bars that overlap in time are stacked.
    pub(crate) bars: Vec<OwnershipBar>,
    /// The periods in which the partition had no owner.
    pub(crate) gaps: Vec<UnownedGap>,
}

/// A segment of a member's state strip: a period that the member spent in one state.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct StateSegment {
    /// The segment's left edge, in pixels.
    pub(crate) x: f64,
    /// The segment's width, in pixels.
    pub(crate) w: f64,
    /// The member's state, which decides the segment's colour: see [`member_state`].
    pub(crate) does: MemberActivity,
    /// The duration of the period.
    pub(crate) long_us: Micros,
}

/// A period of ownership, or several that are too short to show apart.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct OwnershipBar {
    /// The bar's left edge, in pixels.
    pub(crate) x: f64,
    /// The bar's width, in pixels. It can be less than one.
    pub(crate) w: f64,
    /// The bar's upper edge, in pixels.
    pub(crate) y: f64,
    /// The bar's height, in pixels. The more rows a chart has, the thinner its bars are.
    pub(crate) h: f64,
    /// The index of the bar's colour.
    pub(crate) ink: u16,
    /// The text on the bar; `None` if it does not fit.
    pub(crate) label: Option<String>,
    /// How the ownership ended, which the symbol at its right end shows.
    pub(crate) end: SpanEnd,
    /// The number of ownership periods merged into the bar.
    pub(crate) count: u32,
    /// Text for the tooltip.
    pub(crate) title: String,
}

/// A time in which a partition had no owner. It is at least one pixel wide.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct UnownedGap {
    /// The gap's left edge, in pixels.
    pub(crate) x: f64,
    /// The gap's width, in pixels.
    pub(crate) w: f64,
    /// The gap's upper edge, in pixels.
    pub(crate) y: f64,
    /// The gap's height, in pixels.
    pub(crate) h: f64,
    /// The duration as text; `None` if it does not fit.
    pub(crate) label: Option<String>,
    /// Text for the tooltip.
    pub(crate) title: String,
}

/// Gap between two lanes.
const BETWEEN: f64 = 8.0;
/// The gap between two rows of bars in a lane.
const ROW_GAP: f64 = 2.0;
/// The height of the strip of a member's states, in pixels.
pub(crate) const STRIP: f64 = 7.0;
/// Distance of the bars from the upper edge of a member's lane.
const ABOVE_BARS: f64 = STRIP + 4.0;
/// The minimum height of a lane, so that its name fits.
const NAME: f64 = 36.0;
/// Estimated width of a letter.
const LETTER: f64 = 6.6;
/// The width below which bars and state segments are merged with their neighbours.
const PIXEL: f64 = 1.0;

/// Returns the height of a bar in pixels. More rows get thinner bars.
fn bar_height(rows: usize) -> f64 {
    match rows {
        0..=28 => 14.0,
        29..=64 => 11.0,
        _ => 6.0,
    }
}

fn fits(text: &str, width: f64, height: f64) -> bool {
    height >= 10.0 && text.chars().count() as f64 * LETTER + 8.0 <= width
}

/// Lays out a lane for each member. `top` is the upper edge of the first lane.
pub(crate) fn of_members(history: &ChartHistory, axis: &Axis, top: f64) -> Vec<ChartLane> {
    let height = bar_height(history.rows.len());
    let mut y = top;
    let lane = |member: &ChartMember| {
        // The lane has a row of bars for each partition that the member has ever owned.
        let owned = history.rows.iter().filter(|(consumer, _)| *consumer == member.consumer);
        let mut bars = Vec::new();
        let mut rows = 0;
        for (_, partition) in owned {
            let row_y = y + ABOVE_BARS + f64::from(rows) * (height + ROW_GAP);
            let spans = history.spans.iter();
            let spans = spans.filter(|span| (span.consumer, span.partition) == (member.consumer, *partition));
            let name = name_of(history, *partition);
            // Each bar has the colour and the name of its partition.
            row(&mut bars, spans, axis, (row_y, height), |_| {
                (partition.index, name.to_owned())
            });
            rows += 1;
        }

        let mut notes = Vec::new();
        notes.extend(member.instance.clone());
        // `mark` is the member's symptom. For a member that is not working, it would only repeat its state.
        let symptom = if member.does == MemberActivity::Working {
            member.mark.clone()
        } else {
            None
        };
        // A symptom replaces the plain state of a working member.
        let (working_label, _) = member_state(MemberActivity::Working);
        if symptom.is_none() || member.state != working_label {
            notes.push(member.state.clone());
        }

        let lines = notes.len() + usize::from(symptom.is_some());
        // The lane fits its bars and its text: `NAME` has room for the name and one line, and each further line takes
        // 12 pixels.
        let h = (ABOVE_BARS + f64::from(rows) * (height + ROW_GAP)).max(NAME + 12.0 * (lines as f64 - 1.0));
        let lane = ChartLane {
            id: format!("c{}", member.consumer),
            consumer: Some(member.consumer),
            title: format!("consumer {}", member.consumer),
            notes,
            mark: symptom,
            does: Some(member.does),
            is_crashed: member.is_crashed,
            y,
            h,
            strip: strip(history, member.consumer, axis),
            bars,
            gaps: Vec::new(),
        };
        y += h + BETWEEN;
        lane
    };
    history.members.iter().map(lane).collect()
}

/// Lays out a lane for each partition. `top` is the upper edge of the first lane.
pub(crate) fn of_partitions(history: &ChartHistory, axis: &Axis, top: f64) -> Vec<ChartLane> {
    // A bar needs 10 pixels for its label.
    let height = bar_height(history.partitions.len()).max(10.0);
    let mut y = top;
    let lane = |(partition, name): &(PartitionId, String)| {
        let mut spans: Vec<&OwnershipSpan> = history
            .spans
            .iter()
            .filter(|span| span.partition == *partition)
            .collect();
        sort_by_key(&mut spans, |span| span.from_us);
        let mut bars = Vec::new();
        // Two members can own a partition at once while one has not noticed that it lost it. Their bars are then
        // stacked.
        let mut rows: Vec<Vec<&OwnershipSpan>> = Vec::new();
        for span in &spans {
            let is_free = |row: &&mut Vec<&OwnershipSpan>| row.last().is_none_or(|last| last.until_us <= span.from_us);
            match rows.iter_mut().find(is_free) {
                Some(row) => row.push(span),
                None => rows.push(vec![span]),
            }
        }

        for (index, spans) in rows.iter().enumerate() {
            let row_y = y + index as f64 * (height + ROW_GAP);
            // Consumers count from 1, and colours from 0.
            let ink_and_name =
                |span: &OwnershipSpan| (u16::from(span.consumer).wrapping_sub(1), format!("c{}", span.consumer));
            row(&mut bars, spans.iter().copied(), axis, (row_y, height), ink_and_name);
        }
        let h = rows.len().max(1) as f64 * (height + ROW_GAP) - ROW_GAP;
        let lane = ChartLane {
            id: name.clone(),
            consumer: None,
            title: name.clone(),
            notes: Vec::new(),
            mark: history.marks.get(partition).cloned(),
            does: None,
            is_crashed: false,
            y,
            h,
            strip: Vec::new(),
            bars,
            gaps: gaps(&spans, axis, (y, height), name),
        };
        y += h + BETWEEN;
        lane
    };
    history.partitions.iter().map(lane).collect()
}

fn name_of(history: &ChartHistory, partition: PartitionId) -> &str {
    let found = history.partitions.iter().find(|(id, _)| *id == partition);
    found.map_or("?", |(_, name)| name)
}

/// Returns the segments of a member's state strip. A period joins the segment before it if it has the same state, or
/// if both together are narrower than a pixel.
fn strip(history: &ChartHistory, consumer: u8, axis: &Axis) -> Vec<StateSegment> {
    let mut segments: Vec<StateSegment> = Vec::new();
    for period in history
        .state_periods
        .iter()
        .filter(|period| period.consumer == consumer)
    {
        let Some((left, right)) = axis.visible_range(period.from_us, period.until_us) else {
            continue;
        };
        let long_us = period.until_us - period.from_us;
        match segments.last_mut() {
            Some(last) if right - last.x < PIXEL || last.does == period.activity => {
                last.w = (right - last.x).max(0.0);
                last.long_us += long_us;
            }
            _ => segments.push(StateSegment {
                x: left,
                w: right - left,
                does: period.activity,
                long_us,
            }),
        }
    }
    segments
}

/// Appends one row of bars for `spans`, which must not overlap. `ink_of` returns the colour and the label of a span.
fn row<'s>(
    bars: &mut Vec<OwnershipBar>,
    spans: impl Iterator<Item = &'s OwnershipSpan>,
    axis: &Axis,
    (y, h): (f64, f64),
    ink_of: impl Fn(&OwnershipSpan) -> (u16, String),
) {
    let row_start = bars.len();
    for span in spans {
        let Some((left, right)) = axis.visible_range(span.from_us, span.until_us) else {
            continue;
        };
        let (ink, name) = ink_of(span);
        let previous = bars.get_mut(row_start..).and_then(<[OwnershipBar]>::last_mut);
        // Periods that are too short to show apart share a bar: the span would add less than a pixel to the previous
        // bar, and begins within two pixels of that bar's start.
        if let Some(previous) = previous
            && right - (previous.x + previous.w) < PIXEL
            && left - previous.x < 2.0 * PIXEL
        {
            previous.w = (right - previous.x).max(previous.w);
            previous.end = span.end;
            previous.label = None;
            previous.count += 1;
            previous.title = format!("{name}: {} periods, too short to show apart", previous.count);
            continue;
        }
        bars.push(OwnershipBar {
            x: left,
            w: right - left,
            y,
            h,
            ink,
            label: fits(&name, right - left, h).then(|| name.clone()),
            end: span.end,
            count: 1,
            title: title(span, &name),
        });
    }
}

/// Returns the tooltip of a bar, such as `P3: 2.9 s, from generation 4, revoked: given up in a rebalance
/// (onPartitionsRevoked)`.
fn title(span: &OwnershipSpan, name: &str) -> String {
    let time = time_down(span.until_us - span.from_us);
    let (end, meaning) = ending(span.end);
    format!("{name}: {time}, from generation {}, {end}: {meaning}", span.generation)
}

/// Returns the periods in which a partition had no owner, after it was first assigned. `spans` has its ownership
/// periods, sorted by their start. Gaps narrower than a pixel are left out.
fn gaps(spans: &[&OwnershipSpan], axis: &Axis, (y, h): (f64, f64), name: &str) -> Vec<UnownedGap> {
    let mut gaps = Vec::new();
    let mut unowned_since = None;
    let mut add_gap = |from: Micros, until: Micros| {
        let Some((x, end)) = axis.visible_range(from, until).filter(|(x, end)| end - x >= PIXEL) else {
            return;
        };
        let duration = time_down(until - from);
        let title = format!("{name}: no owner for {duration}");
        gaps.push(UnownedGap {
            x,
            w: end - x,
            y,
            h,
            label: fits(&duration, end - x, h).then_some(duration),
            title,
        });
    };

    for span in spans {
        if let Some(since_us) = unowned_since.filter(|since_us| *since_us < span.from_us) {
            add_gap(since_us, span.from_us);
        }
        // Spans can overlap, so an earlier one may end later than this one.
        unowned_since = unowned_since.max(Some(span.until_us));
    }

    // The last gap lasts until now, unless the partition has an owner.
    let is_owned = spans.iter().any(|span| span.end == SpanEnd::Open);
    if !is_owned
        && let Some(since_us) = unowned_since
        && since_us < axis.now_us
    {
        add_gap(since_us, axis.now_us);
    }
    gaps
}

/// Returns a one-word label for how an ownership period ended, and an explanation.
pub(crate) fn ending(end: SpanEnd) -> (&'static str, &'static str) {
    match end {
        SpanEnd::Open => ("ongoing", "still the owner"),
        SpanEnd::Revoked => ("revoked", "given up in a rebalance (onPartitionsRevoked)"),
        SpanEnd::Lost => ("lost", "removed from the group (onPartitionsLost)"),
        SpanEnd::Crashed => ("crashed", "its process was killed"),
        SpanEnd::Closed => ("closed", "closed, and left the group"),
    }
}
