//! Where the records come from: the keys and the hash, or the producers' card, and the ribbons to the strips.

mod backlog;
mod bands;
mod gate;
mod keys;
mod partitioner;
mod ribbons;
mod salt;

pub(super) use keys::{has_sliders, listed_keys, names_width};
pub(super) use partitioner::{first_partitions, is_keyless, newest_key, partition_by, partition_of, partitioners};
pub(super) use ribbons::Ribbons;

use super::Flow;
use super::layout::Layout;
use super::partitions::Row;
use crate::drawing::{Click, Sheet};
use crate::rates::rate_text;
use crate::symptom_marks::severity_ink;
use crate::target::Target;

/// Draws the ribbons, either from the producers' card or from the keys through the hash, and returns them.
pub(super) fn draw(sheet: &mut Sheet, flow: &Flow, layout: &Layout, rows: &[Row]) -> Ribbons {
    let sources = bands::sources(sheet, flow, layout);
    let keys = flow.has_keys.then(|| keys::lay_out(sheet, flow, layout, &sources));
    let ribbons = Ribbons::new(sheet, flow, layout, rows, &sources, keys.as_ref());
    if let Some(card) = &layout.producers {
        ribbons.draw(sheet, flow, rows, &sources);

        let symptom = flow
            .symptoms
            .of_producers()
            .map(|symptom| severity_ink(symptom.severity));
        sheet.layer("producers", card.shapes(symptom));
        sheet.target(Target::Producers, card.rect);
        let per_s: u32 = flow.view.partitions.iter().map(|partition| partition.sent_per_s).sum();
        let description = format!("{}: {}", sources[0].name, rate_text(per_s.into()));
        sheet.hotspot(
            "producers".to_owned(),
            card.rect,
            description,
            Click::on(Target::Producers),
        );
    } else if let Some(keys) = &keys {
        gate::draw_box(sheet, flow, layout);
        ribbons.draw(sheet, flow, rows, &sources);
        keys::draw(sheet, flow, layout, &sources, keys, &ribbons);
        gate::draw_results(sheet, flow, layout, &sources, keys, &ribbons);
        // The way of the key that the user has typed, if any.
        keys::draw_typed(sheet, flow, layout, rows, keys, &ribbons);
    }
    backlog::draw(sheet, flow, layout);
    ribbons
}
