//! Draws Kafka Connect: a reader of the outbox table, with a cursor and a stored position, and a writer of the topic.

use super::layout::Layout;
use super::model::Model;
use super::topic::Inlet;
use crate::drawing::{Click, ProducerCard, ReaderLine, Sheet};
use crate::target::{SystemPart, Target};
use partitura_draw::symbols::commit_mark;
use partitura_draw::{Course, Ink, Point};
use partitura_engine::apps::systems::{CONNECT_OFFSETS_TOPIC, Connect};
use partitura_engine::base::System;
use partitura_format::grouped;
use partitura_run::derived::projections::system::Party;

/// Draws Kafka Connect, if the run has it: its card, its ribbons to the topic, and its stored and current positions in
/// the outbox table. `inlets` says where the ribbon to each partition runs.
pub(super) fn draw(sheet: &mut Sheet, model: &Model, layout: &Layout, inlets: &[Inlet]) {
    let Some(connect) = model.topic.connect() else { return };
    let rect = layout.connect;
    // `next` is the outbox entry that Connect reads next, which it has only while it runs.
    let runs = model.next.is_some();
    let mut shapes = Vec::new();
    // A ribbon leads from Connect's card to the free slot of each partition.
    for inlet in inlets {
        let from = rect.centre().x;
        let to = inlet.slot.centre().x;
        let corners = [
            (from, rect.bottom()),
            (from, inlet.y),
            (to, inlet.y),
            (to, inlet.slot.y),
        ];
        let ribbon = Course::through(&corners.map(|(x, y)| Point::new(x, y)), sheet.font);
        shapes.extend(sheet.thin_ribbon(&ribbon, inlet.slot, runs));
        sheet.records_on_ribbon(Party::System(System::Connect), inlet.partition, &ribbon, inlet.slot);
    }

    let mut card = ProducerCard::filling(rect, "Connect", sheet.font);
    card.is_down = model.is_down(System::Connect);
    shapes.extend(card.shapes(None));
    sheet.layer("connect", shapes);

    // The stored position outlives the process.
    let stored = position(model, layout, model.stored);
    sheet.layer("connect-stored", commit_mark(stored, layout.outbox).to_vec());
    if let Some(next) = model.next {
        let top_of_card = Point::new(rect.centre().x, rect.y);
        let line = ReaderLine::downwards(layout.outbox, position(model, layout, next), top_of_card);
        sheet.layer("connect-line", vec![line.thin(runs), line.cursor(Ink::Text)]);
    }
    let menu = Click::on(Target::System(SystemPart::System(System::Connect), None));
    sheet.part("connect", rect, sentence(model, connect), menu);
}

/// Returns the x between the outbox entry with the log sequence number `lsn` and the entry before it.
fn position(model: &Model, layout: &Layout, lsn: u32) -> f64 {
    let columns = || model.columns.iter();
    let later = columns().position(|column| column.lsn.is_some_and(|own| own >= lsn));
    let after_last = columns().rposition(|column| column.lsn.is_some()).map(|last| last + 1);
    layout.border(layout.outbox, later.or(after_last).unwrap_or(model.columns.len()))
}

/// Describes Connect's state and its stored position. `model.next` is the entry that it reads next, if it runs.
fn sentence(model: &Model, connect: &Connect) -> String {
    // `reassigns_at` is set while the other workers wait for a lost one, before they take over its task.
    let state = match (connect.reassigns_at(), model.next) {
        _ if connect.has_failed() => "The task of Kafka Connect has failed".to_owned(),
        (Some(at_us), _) => {
            let seconds = at_us.saturating_sub(model.topic.now()).div_ceil(1_000_000);
            format!("The task of Kafka Connect moves in {} s", grouped(seconds))
        }
        _ if model.is_down(System::Connect) => "Kafka Connect is down".to_owned(),
        (None, None) => "Kafka Connect starts".to_owned(),
        (None, Some(next)) => format!(
            "Kafka Connect is at entry {} of the database's log",
            grouped(next.into())
        ),
    };
    match model.stored {
        0 => format!("{state}. It has no position in {CONNECT_OFFSETS_TOPIC} yet."),
        stored => format!(
            "{state}. Its position in {CONNECT_OFFSETS_TOPIC} is {}.",
            grouped(stored.into())
        ),
    }
}
