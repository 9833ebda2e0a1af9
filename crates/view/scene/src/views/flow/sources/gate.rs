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
use partitura_lesson::ViewId;
use partitura_run::derived::projections::milestones::MilestoneKind;
use partitura_run::derived::projections::traffic::RouteKey;
use partitura_run::time::legs::{Leg, Stop};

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
    let radius = disc_radius(sheet);
    let is_salt_hashed = SaltProgress::new(sheet).is_hashed;
    let mut shapes = Vec::new();
    for ribbon in &ribbons.all {
        let source = &sources[ribbon.source];
        let key = source.bands[ribbon.band].key;
        let Some((subject, hashed)) = source.subject.and_then(|subject| Some((subject, key.hashed(subject)?))) else {
            continue;
        };
        let has_space = source.keys().len() == 1 || keys.salt_pitch >= 2.0 * radius;
        if !has_space || (matches!(key, RouteKey::Part(_)) && !is_salt_hashed) {
            continue;
        }

        // A ribbon has a result only if that leads where the ribbon does. A real client may hash in its own way.
        let text = sheet.shown.palette.text(hashed);
        let result = classes.iter().find_map(|class| {
            let remainder = partition_by(class, text, flow.view.routing.partitions)?;
            leads_to(layout, ribbon, remainder).then_some((hash::digits(class, text)?, remainder))
        });
        let Some((digits, remainder)) = result else { continue };

        let y = ribbon.stop().y;
        let shown = hash::revealed(sheet, subject);
        let is_held = |leg: &&Leg| leg.stop == Stop::Hash && (leg.record.0, leg.key) == (subject, key);
        if let Some(held) = sheet
            .legs()
            .into_iter()
            .find(is_held)
            .and_then(|leg| leg.held_at(sheet.now))
        {
            let text = if held == MilestoneKind::Hashed {
                digits
            } else if layout.has_digits {
                // The remainder itself stands at the exit.
                format!("mod {} =", flow.view.routing.partitions)
            } else {
                format!("mod {} = {remainder}", flow.view.routing.partitions)
            };
            write_beside_tile(sheet, ribbon, text);
        } else if layout.has_digits && shown >= Revealed::Hash {
            let ink = if sheet.is_dimmed(subject) {
                Ink::Faint
            } else {
                Ink::Text
            };
            let label = sheet.text(layout.gate.x + 5.0, y - 1.05 * sheet.font, ink, digits);
            sheet.caption(CaptionStyle::Plain, [label]);
        }
        if shown == Revealed::Remainder {
            let x = if layout.has_digits {
                layout.gate.right()
            } else {
                layout.gate.centre().x
            };
            let number = sheet.text(x, y, Ink::Paper, remainder.to_string()).strong().middle();
            let disc = Ink::Text
                .fill()
                .circle(Point::new(x, y), radius.max(number.width() / 2.0 + 2.0));
            shapes.push(Shape::group(
                (ribbon.source, key),
                Placement::Layout,
                vec![disc, Shape::Text(number)],
            ));
        }
    }
    // The records pass behind the discs.
    sheet.drawing.labels.extend(shapes);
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
