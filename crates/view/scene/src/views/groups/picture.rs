//! Draws the chart. Each member state and each way an ownership can end has its own shape, not only its own colour.

use super::chart::{Chart, ROW, RebalanceBand};
use super::lanes::{ChartLane, OwnershipBar, STRIP, UnownedGap, ending};
use super::scene::ChartHistory;
use crate::drawing::{Click, LegendEntry, SAMPLE, Sheet};
use crate::process::history::member_state;
use crate::target::Target;
use partitura_draw::symbols::{self, ConsumerStatus, ConsumerSymbol};
use partitura_draw::{Colour, Ink, PathData, Point, Rect, Shape, around, text_at};
use partitura_engine::trace::{MemberActivity, SpanEnd};
use partitura_format::counted;

/// The minimum width of a bar that gets a tooltip.
const MIN_WIDTH: f64 = 4.0;

/// Draws the shown group's history as a chart: the time axis, the rebalances, the lanes, and a line for now.
pub(in crate::views) fn draw(sheet: &mut Sheet) {
    let (lane_kind, window) = sheet.request.choices.chart;
    let history = ChartHistory::from_run(sheet.run, &sheet.shown.view, &sheet.shown.marked_symptoms(), window);
    let chart = Chart::new(&history, lane_kind, sheet.size.0);
    sheet.grow_to(chart.height);

    let vertical_line = |x: f64| PathData::lines(&[(x, chart.top - 4.0), (x, chart.bottom)]);
    for (x, time) in &chart.ticks {
        let label = text_at(*x, chart.bottom + 10.0, 11.0, time).middle();
        sheet
            .back
            .extend([Ink::Line.stroke(1.0).path(vertical_line(*x)), Ink::Faint.text(label)]);
    }
    chart.bands.iter().for_each(|band| draw_band(sheet, &chart, band));
    chart.lanes.iter().for_each(|lane| draw_lane(sheet, &chart, lane));
    if chart.lanes.is_empty() {
        let label = text_at(
            chart.axis.x0 + 8.0,
            chart.top + 18.0,
            11.0,
            "No consumer has owned a partition yet.",
        );
        sheet.front.push(Ink::Soft.text(label));
    }
    sheet.front.push(
        Ink::Soft
            .stroke(1.0)
            .path(vertical_line(chart.axis.x(chart.axis.now_us))),
    );

    let lines = counted(chart.lanes.len() as u64, "line");
    let rebalances = counted(chart.bands.len() as u64, "rebalance");
    sheet.say(format!(
        "{lines} over time, with {rebalances}. The tables below show what each member owns now."
    ));
}

/// Draws a rebalance as a band across all lanes, with its label. A click asks for the rebalance's cause.
fn draw_band(sheet: &mut Sheet, chart: &Chart, band: &RebalanceBand) {
    let ink = if band.is_open { Ink::Warn } else { Ink::Focus };
    let mut bounds = Rect::new(band.x, chart.top - 4.0, band.w, chart.bottom - chart.top + 4.0);
    sheet.back.push(ink.fill().faded(0.17).rect(bounds, 0.0));
    if let Some(label) = &band.label {
        // A vertical line joins the label to its band, so the frame reaches down through the rows below the label's.
        let height = ROW * f64::from(label.row + 1);
        let frame = Rect::new(label.x, chart.top - 6.0 - height, label.w, height);
        // A label that extends to the left of its band is right-aligned.
        let text_line = |y: f64, text: &str| match label.is_left {
            true => text_at(frame.right() - 6.0, frame.y + y, 10.5, text).end(),
            false => text_at(frame.x + 6.0, frame.y + y, 10.5, text),
        };
        let x = if label.is_left { frame.right() } else { frame.x };
        sheet.front.extend([
            ink.stroke(2.0)
                .flat()
                .path(PathData::lines(&[(x, frame.y), (x, frame.bottom())])),
            Ink::Text.text(text_line(7.0, &label.first)),
            Ink::Soft.text(text_line(21.0, &label.second)),
        ]);
        // The label takes the clicks in place of the band.
        bounds = Rect { h: ROW, ..frame };
    }
    let id = format!("rebalance-{}", sheet.drawing.hotspots.len());
    sheet
        .hotspot(id, bounds, band.title.clone(), Click::on(Target::Cause(band.reason)))
        .value = Some(band.generation.into());
}

/// Draws a lane: a separator below it, the strip of a member's states, the gaps without an owner, the bars of
/// ownership, and its name. The bars and gaps that are wide enough get a tooltip.
fn draw_lane(sheet: &mut Sheet, chart: &Chart, lane: &ChartLane) {
    let bottom = lane.y + lane.h + 4.0;
    let mut shapes = vec![
        Ink::Line
            .stroke(1.0)
            .path(PathData::lines(&[(0.0, bottom), (chart.axis.x1, bottom)])),
    ];
    shapes.extend(
        lane.strip
            .iter()
            .map(|segment| state(Rect::new(segment.x, lane.y, segment.w, STRIP), segment.does)),
    );
    shapes.extend(lane.gaps.iter().flat_map(gap));
    shapes.extend(lane.bars.iter().flat_map(bar));
    shapes.extend(name(
        sheet,
        lane,
        Rect::new(1.0, lane.y - 2.0, chart.axis.x0 - 8.0, lane.h + 4.0),
    ));
    sheet.layer(format!("lane-{}", lane.id), shapes);

    let bars = lane
        .bars
        .iter()
        .map(|bar| (Rect::new(bar.x, bar.y, bar.w, bar.h), &bar.title));
    let gaps = lane
        .gaps
        .iter()
        .map(|gap| (Rect::new(gap.x, gap.y, gap.w, gap.h), &gap.title));
    for (index, (rect, title)) in bars.chain(gaps).filter(|(rect, _)| rect.w >= MIN_WIDTH).enumerate() {
        sheet.hotspot(format!("bar-{}-{index}", lane.id), rect, title.clone(), Click::NOTHING);
    }
}

/// Returns the shapes of a lane's name. Clicking a member's name opens its menu.
fn name(sheet: &mut Sheet, lane: &ChartLane, rect: Rect) -> Vec<Shape> {
    let id = format!("groups-lane-{}", lane.id);
    let symptom = lane.mark.as_ref();
    let description = [&lane.title]
        .into_iter()
        .chain(&lane.notes)
        .chain(symptom.map(|mark| &mark.sentence));
    let description = Vec::from_iter(description.map(String::as_str)).join(", ");

    // The lane of a partition has only its title and its symptom.
    let (Some(number), Some(activity)) = (lane.consumer, lane.does) else {
        let label = text_at(rect.x, rect.centre().y, 12.0, &lane.title).strong().fit(rect.w);
        let right = label.bounds().right() + 4.0;
        let note = symptom.map(|mark| text_at(right, rect.centre().y, 10.0, mark.badge().text).ink(mark.badge().ink));
        sheet.hotspot(id, rect, description, Click::NOTHING);
        return [label]
            .into_iter()
            .chain(note.map(|note| note.fit(rect.right() + 6.0 - right)))
            .map(Shape::Text)
            .collect();
    };

    // The lane of a member has the consumer's symbol in place of a title.
    let status = match activity {
        _ if lane.is_crashed => ConsumerStatus::Crashed,
        MemberActivity::Working => ConsumerStatus::Works,
        MemberActivity::Idle => ConsumerStatus::Spare,
        MemberActivity::Waiting => ConsumerStatus::Waits,
        MemberActivity::Paused | MemberActivity::Stalled => ConsumerStatus::Hangs,
        MemberActivity::Gone => ConsumerStatus::Closed,
    };
    let symbol = ConsumerSymbol {
        number: Some(number),
        symptom: symptom.map(|mark| mark.badge().ink),
        ..ConsumerSymbol::new(status)
    };
    let mut shapes = symbol.shapes(Point::new(rect.x + 14.0, rect.y + 17.0), 12.0);
    let notes = lane.notes.iter().chain(symptom.map(|mark| &mark.label));
    let ink = if status == ConsumerStatus::Works && symptom.is_none() {
        Ink::Soft
    } else {
        symbol.ink()
    };
    // The notes stand right of the symbol, one below the other.
    let line =
        |(note, index): (&String, u8)| text_at(rect.x + 33.0, rect.y + 15.0 + 12.0 * f64::from(index), 10.0, note);
    shapes.extend(notes.zip(0..).map(|note| ink.text(line(note).fit(rect.w - 27.0))));
    sheet.target(Target::Consumer(number), rect);
    sheet.hotspot(id, rect, description, Click::on(Target::Consumer(number)));
    shapes
}

/// Returns the segment of a member's state strip for one `activity`.
fn state(rect: Rect, activity: MemberActivity) -> Shape {
    let line = |y: f64| [(rect.x, y), (rect.right(), y)];
    let middle = || PathData::lines(&line(rect.centre().y));
    match activity {
        MemberActivity::Working => Ink::Ok.fill().rect(rect, 0.0),
        MemberActivity::Idle => Ink::Soft.stroke(1.0).rect(rect.inset(0.5), 0.0),
        MemberActivity::Waiting => Ink::Warn.stroke(rect.h).flat().dashed().path(middle()),
        MemberActivity::Stalled => Ink::Warn.stroke(3.0).flat().path(middle()),
        MemberActivity::Gone => Ink::Bad.stroke(1.5).flat().dashed().path(middle()),
        MemberActivity::Paused => {
            let mut both = PathData::lines(&line(rect.y + 1.0));
            both.add_lines(&line(rect.bottom() - 1.0));
            Ink::Warn.stroke(2.0).flat().path(both)
        }
    }
}

fn bar(bar: &OwnershipBar) -> Vec<Shape> {
    let rect = Rect::new(bar.x, bar.y, bar.w.max(0.75), bar.h);
    let mut shapes = owned(rect, Colour::from_rank(bar.ink.into()), bar.end);
    let label = |text| Ink::OnKey.text(text_at(rect.x + 4.0, rect.centre().y, 10.5, text).strong());
    shapes.extend(bar.label.iter().map(label));
    shapes
}

/// Returns the bar of an ownership period, with a symbol at its right end for how the period ended: a vertical line
/// if revoked, a zigzag if lost, a cross after a crash, and a square after a close.
fn owned(rect: Rect, colour: Colour, end: SpanEnd) -> Vec<Shape> {
    let right_end = Point::new(rect.right(), rect.centre().y);
    let half_height = rect.h / 2.0 + 1.0;
    let mut shapes = vec![Ink::Key(colour).fill().rect(rect, 2.0)];
    match end {
        SpanEnd::Open => {}
        SpanEnd::Revoked => shapes.push(Ink::Text.stroke(2.0).path(PathData::scaled_lines(
            right_end,
            half_height,
            &[(0.0, -1.0), (0.0, 1.0)],
        ))),
        SpanEnd::Lost => {
            let zigzag = PathData::scaled_lines(
                right_end,
                half_height,
                &[(0.0, -1.0), (0.5, -0.3), (-0.1, 0.3), (0.4, 1.0)],
            );
            shapes.push(Ink::Warn.stroke(2.0).path(zigzag));
        }
        SpanEnd::Crashed => shapes.extend(symbols::cross_symbol(right_end, half_height.min(7.0), Ink::Bad)),
        SpanEnd::Closed => shapes.push(
            Ink::Text
                .fill()
                .edged(Ink::Paper, 1.0)
                .rect(around(right_end, 6.0, 6.0), 0.0),
        ),
    }
    shapes
}

fn gap(gap: &UnownedGap) -> Vec<Shape> {
    let rect = Rect::new(gap.x, gap.y + 0.5, gap.w, gap.h - 1.0);
    let label = |text| Ink::Warn.text(text_at(rect.centre().x, rect.centre().y, 10.5, text).middle());
    no_owner(rect).into_iter().chain(gap.label.iter().map(label)).collect()
}

fn no_owner(rect: Rect) -> [Shape; 2] {
    [
        Ink::Warn.fill().faded(0.18).rect(rect, 0.0),
        Ink::Warn.stroke(1.0).dashed().rect(rect, 0.0),
    ]
}

/// Returns the entries of the legend: the members' states, the ends of an ownership, a gap, and a rebalance.
pub(in crate::views) fn legend() -> Vec<LegendEntry> {
    use MemberActivity::{Gone, Idle, Paused, Stalled, Waiting, Working};
    let sample = |height: f64| around(SAMPLE.centre(), 50.0, height);
    let explain = |(word, meaning): (&str, &str)| format!("{word}: {meaning}");
    let states = [Working, Idle, Waiting, Paused, Stalled, Gone];
    let states = states.map(|activity| {
        (
            vec![state(sample(STRIP), activity)],
            format!("A member that is {}.", explain(member_state(activity))),
        )
    });
    let ends = [SpanEnd::Revoked, SpanEnd::Lost, SpanEnd::Crashed, SpanEnd::Closed];
    let ends = ends.map(|end| {
        (
            owned(sample(14.0), Colour::from_rank(1), end),
            format!("An ownership ends, {}.", explain(ending(end))),
        )
    });
    let others = [
        (
            no_owner(sample(14.0)).to_vec(),
            "The partition has no owner.".to_owned(),
        ),
        (
            vec![Ink::Focus.fill().faded(0.17).rect(sample(30.0), 0.0)],
            "A rebalance. A click on its name gives its cause.".to_owned(),
        ),
    ];
    states.into_iter().chain(ends).chain(others).collect()
}
