//! The hash that all ribbons pass. Each key has its hash on its way, and leaves by its remainder.

use super::bands::Source;
use super::keys::KeyRows;
use super::ribbons::{Ribbon, Ribbons};
use super::salt::SaltProgress;
use super::{partition_by, partitioners};
use crate::drawing::{CaptionStyle, Click, Sheet};
use crate::symptom_marks::severity_ink;
use crate::target::Target;
use crate::views::flow::hash::Revealed;
use crate::views::flow::layout::Layout;
use crate::views::flow::{Flow, hash, heads};
use partitura_draw::{Ink, Placement, Point, Shape, around};
use partitura_engine::base::KeyId;
use partitura_engine::client::producer::partitioner_class::PartitionerClass;
use partitura_lesson::ViewId;
use partitura_run::derived::milestone::MilestoneStep;
use partitura_run::derived::projections::traffic::RouteKey;
use partitura_run::time::legs::Stop;

/// Returns the radius of the disc with a remainder.
pub(super) fn disc_radius(sheet: &Sheet) -> f64 {
    sheet.font * if sheet.is_narrow() { 0.66 } else { 0.85 }
}

/// Draws the box of the hash, which lies behind the ribbons.
pub(super) fn draw_box(sheet: &mut Sheet, flow: &Flow, layout: &Layout) {
    let gate = layout.gate;
    let symptom = flow.symptoms.of_producers();
    let paint = match symptom {
        Some(symptom) => Ink::Cell.fill().edged(severity_ink(symptom.severity), 2.0),
        None => Ink::Cell.fill(),
    };
    sheet.layer("gate", vec![paint.rect(gate, 10.0)]);

    sheet.target(Target::Producers, gate);
    let description = symptom.map_or_else(
        || format!("The producers choose a partition: {}", heads::partitioner(sheet, flow)),
        |symptom| symptom.sentence.clone(),
    );
    sheet.hotspot("hash".to_owned(), gate, description, Click::to(ViewId::Keys.into()));
}

/// The hash of a ribbon's key, and the partition that it selects.
struct HashResult {
    subject: KeyId,
    digits: String,
    remainder: u16,
}

/// Writes the hash of each key above its ribbon, and its remainder where the ribbon leaves.
pub(super) fn draw_results(
    sheet: &mut Sheet,
    flow: &Flow,
    layout: &Layout,
    sources: &[Source],
    keys: &KeyRows,
    ribbons: &Ribbons,
) {
    let classes = partitioners(sheet, flow);
    let is_salt_hashed = SaltProgress::new(sheet).is_hashed;
    let (chosen, font) = (flow.chosen_key(sheet), sheet.font);
    // On the stage, only the chosen key shows its hash, and only where no other ribbon would cross the digits.
    let shows_digits = |result: &HashResult, ribbon: &Ribbon| {
        let is_apart = sources[ribbon.source].keys().len() == 1 || keys.salt_pitch >= 2.0 * font;
        flow.load.is_none() || (chosen == Some(result.subject) && is_apart)
    };
    let mut discs = Vec::new();
    for ribbon in &ribbons.all {
        let has_space = sources[ribbon.source].keys().len() == 1 || keys.salt_pitch >= 2.0 * disc_radius(sheet);
        let awaits_its_hash = matches!(ribbon.key, RouteKey::Part(_)) && !is_salt_hashed;
        if !has_space || awaits_its_hash {
            continue;
        }
        let Some(result) = result_of(sheet, flow, layout, ribbon, &classes) else {
            continue;
        };

        let revealed = hash::revealed(sheet, result.subject);
        if revealed == Revealed::Remainder {
            discs.push(remainder_disc(sheet, layout, ribbon, result.remainder));
        }
        if let Some(milestone) = held_at(sheet, result.subject, ribbon.key) {
            write_beside_tile(sheet, ribbon, step_text(flow, layout, milestone, result));
        } else if layout.has_digits && revealed >= Revealed::Hash && shows_digits(&result, ribbon) {
            write_digits(sheet, layout, ribbon, result);
        }
    }
    // The records pass behind the discs.
    sheet.drawing.labels.extend(discs);
}

/// Hashes a ribbon's key. `None` unless the result leads where the ribbon does: a real client may hash in its own way.
fn result_of(
    sheet: &Sheet,
    flow: &Flow,
    layout: &Layout,
    ribbon: &Ribbon,
    classes: &[PartitionerClass],
) -> Option<HashResult> {
    let subject = ribbon.subject?;
    let text = sheet.shown.palette.text(ribbon.key.hashed(subject)?);
    for class in classes {
        if let Some(remainder) = partition_by(class, text, flow.view.routing.partitions)
            && leads_to(layout, ribbon, remainder)
            && let Some(digits) = hash::digits(class, text)
        {
            return Some(HashResult {
                subject,
                digits,
                remainder,
            });
        }
    }
    None
}

/// Returns the milestone at which a record with this key is held in the hash, if one is.
fn held_at(sheet: &Sheet, subject: KeyId, key: RouteKey) -> Option<MilestoneStep> {
    let mut in_hash = sheet.legs().into_iter().filter(|leg| leg.stop == Stop::Hash);
    let leg = in_hash.find(|leg| leg.record.0 == subject && leg.key == key)?;
    leg.held_at(sheet.now)
}

/// Returns the step of the calculation that a held record has reached.
fn step_text(flow: &Flow, layout: &Layout, milestone: MilestoneStep, result: HashResult) -> String {
    let partitions = flow.view.routing.partitions;
    if milestone == MilestoneStep::Hashed {
        result.digits
    } else if layout.has_digits {
        // The remainder itself stands at the exit.
        format!("mod {partitions} =")
    } else {
        format!("mod {partitions} = {}", result.remainder)
    }
}

fn write_digits(sheet: &mut Sheet, layout: &Layout, ribbon: &Ribbon, result: HashResult) {
    let ink = if sheet.is_dimmed(result.subject) {
        Ink::Faint
    } else {
        Ink::Text
    };
    let label = sheet.text(
        layout.gate.x + 5.0,
        ribbon.stop().y - 1.05 * sheet.font,
        ink,
        result.digits,
    );
    sheet.caption(CaptionStyle::Plain, [label]);
}

fn remainder_disc(sheet: &Sheet, layout: &Layout, ribbon: &Ribbon, remainder: u16) -> Shape {
    let x = if layout.has_digits {
        layout.gate.right()
    } else {
        layout.gate.centre().x
    };
    let y = ribbon.stop().y;
    let number = sheet.text(x, y, Ink::Paper, remainder.to_string()).strong().middle();
    let radius = disc_radius(sheet).max(number.width() / 2.0 + 2.0);
    let disc = Ink::Text.fill().circle(Point::new(x, y), radius);
    Shape::group(
        (ribbon.source, ribbon.key),
        Placement::Layout,
        vec![disc, Shape::Text(number)],
    )
}

/// Writes `text` right of the record that is held in the hash.
fn write_beside_tile(sheet: &mut Sheet, ribbon: &Ribbon, text: String) {
    let stop = ribbon.stop();
    let tile_width = sheet.font * if sheet.is_narrow() { 1.4 } else { 2.0 };
    let label = sheet.text(0.0, stop.y, Ink::Paper, text).strong().middle();
    let width = label.width() + 0.3 * sheet.font;
    let frame = around(
        Point::new(stop.x + tile_width + width / 2.0, stop.y),
        width,
        1.6 * sheet.font,
    );
    sheet.keep_clear(frame);
    let baseline = label.at.y;
    let label = label.at(frame.centre().x, baseline);
    sheet
        .front
        .extend([Ink::Focus.fill().rect(frame, 6.0), Shape::Text(label)]);
}

fn leads_to(layout: &Layout, ribbon: &Ribbon, partition: u16) -> bool {
    match ribbon.partition {
        Some(own) => own == partition,
        None => layout.rows.iter().all(|(index, _)| *index != partition),
    }
}
