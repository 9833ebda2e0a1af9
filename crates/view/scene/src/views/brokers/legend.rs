//! The symbols of the picture, each with its meaning.

use crate::details::ShownDetails;
use crate::drawing::{LegendEntry, SAMPLE, entries, log_symbols, sample_tile};
use partitura_draw::symbols::{self, Badge, CrownState, SessionState, Stack};
use partitura_draw::{Ink, Point, RecordLook, around};
use partitura_lesson::Detail;

/// Returns the entries of the legend. A symbol that belongs to a detail is listed only if `details` has it.
pub(in crate::views) fn legend(details: ShownDetails) -> Vec<LegendEntry> {
    let centre = SAMPLE.centre();
    let tile = |look| sample_tile("", look).numbered(41).shapes();
    let badge = |text, ink| Badge::new(text, ink).shapes(Point::new(1.0, centre.y)).to_vec();
    let is_on_leader = true;
    let waiting = Stack::with_side(around(centre, 36.0, 24.0), 6.0).squares(20);

    // An entry is a sample shape and its meaning. The numbers only size the samples.
    let always = [
        (
            vec![symbols::crown(centre, 24.0, CrownState::Active)],
            "The leader. Producers write to this replica.",
        ),
        (
            vec![symbols::crown(centre, 24.0, CrownState::Unresponsive)],
            "A leader that does not answer.",
        ),
        (
            tile(RecordLook::Uncommitted),
            "Not committed yet: consumers cannot read it.",
        ),
        (
            tile(RecordLook::Void),
            "The leader does not have this record. This replica will delete it.",
        ),
        (
            symbols::no_entry_symbol(centre, 11.0).to_vec(),
            "The replica that the waiting records wait for.",
        ),
    ];

    let optional = [
        (
            Detail::Acks,
            tile(RecordLook::Again),
            "A record that is stored for the second time.",
        ),
        (
            Detail::Sync,
            badge("ISR", Ink::Ok),
            "The replicas that have kept up (ISR). The next leader comes from this set.",
        ),
        (
            Detail::Lost,
            tile(RecordLook::Lost),
            "Lost: it was acknowledged, but the leader does not have it.",
        ),
        (
            Detail::Watermark,
            vec![symbols::watermark(centre.x, (4.0, 32.0), is_on_leader)],
            "The high watermark (HW): everything to its left is committed.",
        ),
        (
            Detail::Heartbeats,
            vec![symbols::heart(centre, 20.0)],
            "A heartbeat on its way to the controller. It is drawn much slower than it is.",
        ),
        (
            Detail::Heartbeats,
            symbols::session(centre, 16.0, 0.7, SessionState::Alive, None),
            "What is left of the session timeout. Each heartbeat fills the ring again.",
        ),
        (
            Detail::Buffer,
            vec![Ink::Edge.fill().path(waiting)],
            "Records that wait in the producers. A high pile has fewer squares than records, so read its number.",
        ),
        (
            Detail::Offices,
            badge("coord.", Ink::Soft),
            "The coordinator: the broker that looks after the consumer group.",
        ),
        (
            Detail::Commits,
            symbols::commit_mark(centre.x, SAMPLE.inset(8.0)).to_vec(),
            "The committed offset of the group: after a crash it reads on from here.",
        ),
    ];

    let drawn = optional.into_iter().filter(|(detail, ..)| details.has(*detail));
    let own_entries = entries(
        always
            .into_iter()
            .chain(drawn.map(|(_, sample, meaning)| (sample, meaning))),
    );
    [log_symbols(), own_entries].concat()
}
